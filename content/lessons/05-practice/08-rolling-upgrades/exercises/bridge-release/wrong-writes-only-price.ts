/**
 * Version 3 finds nothing that it can use. Which field does it read, and who else could write that field?
 */
async function getPrice() {
  const order = await load();
  return order.price ?? order.cents! / 100;
}

async function setPrice(euros: number) {
  const order = await load();
  await save({ ...order, price: euros });
}
