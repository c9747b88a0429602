/** Several orders are stored, and the last ones wait too long. Does each call of `everySecond` try all the orders that are waiting? */
async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order, todo: order });
  return "thanks";
}

async function everySecond() {
  const orders = await listRows("todo");
  for (const order of orders.slice(0, 10)) {
    await post("http://warehouse/parcels", order);
    await post("http://database/delete", { todo: order });
  }
}
