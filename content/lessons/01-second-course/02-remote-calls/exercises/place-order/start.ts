// The database has a table `orders`, and a spare one called `todo`.
// A row in either is just a string, such as "order-7".
// One /insert can add a row to both, all or nothing. /delete removes
// the rows that you name in the same way.
// `await listRows("todo")` gives an array of rows.
// `post` and `listRows` throw if no answer comes within 500 ms.
async function placeOrder(order: string) {
  await post("http://database/insert", { orders: order });
  await post("http://warehouse/parcels", order);
  return "thanks";
}

// Runs a second after the shop starts, and again a second after
// each time that it returns or throws.
async function everySecond() {}
