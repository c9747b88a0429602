/** @like wrong-stuck-flag */
let hasRecovered = false;

async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order, todo: order });
  try {
    await post("http://warehouse/parcels", order);
    await post("http://database/delete", { todo: order });
  } catch {
    // The row stays in the table.
  }
  return "thanks";
}

async function everySecond() {
  if (hasRecovered) return;
  hasRecovered = true;
  for (const order of await listRows("todo")) {
    await post("http://warehouse/parcels", order);
    await post("http://database/delete", { todo: order });
  }
}
