/** @like wrong-long-queue */
let interval = 0;
let count = 0;

async function lookUp(item: string) {
  const current = Math.floor(Date.now() / 400);
  if (current !== interval) count = 0;
  interval = current;
  count++;
  if (count > 4) return new Response("busy", { status: 503 });
  const signal = AbortSignal.timeout(2_000);
  const url = `http://stock/items/${item}`;
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error("no such item");
  return await response.json();
}
