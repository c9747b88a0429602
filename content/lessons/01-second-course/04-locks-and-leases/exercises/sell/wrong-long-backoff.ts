/** The store has refused a write, and the 30 seconds ran out before the sale was finished. Does `sell` try again soon enough, even after many refusals? */
async function sell() {
  for (let waitMs = 1_000; ; waitMs *= 2) {
    await fetch("http://lock/acquire", { method: "POST" });
    const response = await fetch("http://store/count");
    const count = await response.json();
    const write = { method: "PUT", body: String(count + 1) };
    const saved = await fetch(`http://store/count?if=${count}`, write);
    if (saved.ok) return "sold";
    await new Promise((resolve) => setTimeout(resolve, waitMs));
  }
}
