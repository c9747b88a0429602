/** An order has fields that your version has never heard of. Does the saved order keep those too? */
async function getPrice() {
  const order = await load();
  return order.price ?? order.cents! / 100;
}

async function setPrice(euros: number) {
  const order = await load();
  const cents = Math.round(100 * euros);
  await save({ allergy: order.allergy, price: euros, cents });
}
