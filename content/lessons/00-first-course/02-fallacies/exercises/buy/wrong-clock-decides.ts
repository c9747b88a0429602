/** @like wrong-never-sells */
async function buy() {
  const post = { method: "POST" };
  if (!(await fetch("http://stock/holds", post)).ok) return "sold out";
  const start = Date.now();
  await fetch("http://bank/charges", post);
  if (Date.now() - start < 3000 && (await fetch("http://stock/parcels", post)).ok) return "on its way";
  await fetch("http://bank/refunds", post);
  return "sold out";
}
