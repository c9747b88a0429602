/** One failed sale doesn't mean that the lamps are gone for good. Only the stock knows whether a new one has arrived. */
let isGone = false;

async function buy() {
  const post = (url: string) => fetch(url, { method: "POST" });
  if (isGone || !(await post("http://stock/holds")).ok) return "sold out";
  await post("http://bank/charges");
  if ((await post("http://stock/parcels")).ok) return "on its way";
  isGone = true;
  await post("http://bank/refunds");
  return "sold out";
}
