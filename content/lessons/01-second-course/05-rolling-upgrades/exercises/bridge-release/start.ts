// A missing field is `undefined`, which is not the same as `null`.
// `{ ...order }` copies all fields of `order`.
async function getPrice() {
  const order = await load();
  return order.price;
}

async function setPrice(euros: number) {
  const order = await load();
  await save({ ...order, price: euros });
}
