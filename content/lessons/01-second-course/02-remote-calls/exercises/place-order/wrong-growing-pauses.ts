/** The order is stored, but nobody has delivered it in time. A service can come back at any moment. How long does the shop then take to try again? */
async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order, todo: order });
  return "thanks";
}

let failures = 0;

async function everySecond() {
  for (const order of await listRows("todo")) {
    try {
      await post("http://warehouse/parcels", order);
    } catch {
      failures += 1;
      await new Promise((resolve) => setTimeout(resolve, 1_000 * failures));
      return;
    }
    failures = 0;
    await post("http://database/delete", { todo: order });
  }
}
