/** The database stored the order, but its answer got lost, so `placeOrder` never woke the loop. Can the shop know that `todo` is empty without looking? */
let emptyRounds = 0;
let roundsToSkip = 0;

async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order, todo: order });
  emptyRounds = 0;
  roundsToSkip = 0;
  return "thanks";
}

async function everySecond() {
  if (roundsToSkip > 0) {
    roundsToSkip -= 1;
    return;
  }
  const orders = await listRows("todo");
  emptyRounds = orders.length === 0 ? emptyRounds + 1 : 0;
  if (emptyRounds > 30) roundsToSkip = 10;
  for (const order of orders) {
    await post("http://warehouse/parcels", order);
    await post("http://database/delete", { todo: order });
  }
}
