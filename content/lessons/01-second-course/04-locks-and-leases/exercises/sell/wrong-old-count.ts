/** The store has refused more writes than it has answered reads. After a refusal, does `sell` read the count again? */
async function sell() {
  await fetch("http://lock/acquire", { method: "POST" });
  const response = await fetch("http://store/count");
  const count = await response.json();
  const write = { method: "PUT", body: String(count + 1) };
  while (true) {
    const saved = await fetch(`http://store/count?if=${count}`, write);
    if (saved.ok) return "sold";
  }
}
