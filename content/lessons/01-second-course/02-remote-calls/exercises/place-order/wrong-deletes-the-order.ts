/** The order must stay in `orders` after it has shipped. Which tables does your call of `/delete` name? */
async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order, todo: order });
  return "thanks";
}

async function everySecond() {
  for (const order of await listRows("todo")) {
    await post("http://warehouse/parcels", order);
    await post("http://database/delete", { orders: order, todo: order });
  }
}
