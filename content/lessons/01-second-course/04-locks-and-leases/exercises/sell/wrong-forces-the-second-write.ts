/** @like wrong-locks-again */
async function sell() {
  await fetch("http://lock/acquire", { method: "POST" });
  const response = await fetch("http://store/count");
  const count = await response.json();
  const write = { method: "PUT", body: String(count + 1) };
  const saved = await fetch(`http://store/count?if=${count}`, write);
  if (!saved.ok) await fetch("http://store/count", write);
  return "sold";
}
