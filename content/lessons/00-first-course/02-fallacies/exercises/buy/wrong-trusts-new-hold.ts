/** @like wrong-keeps-money */
async function buy() {
  const post = { method: "POST" };
  await fetch("http://stock/holds", post);
  await fetch("http://bank/charges", post); // takes two seconds
  const hold = await fetch("http://stock/holds", post);
  if (!hold.ok) {
    await fetch("http://bank/refunds", post);
    return "sold out";
  }
  await fetch("http://stock/parcels", post);
  return "on its way";
}
