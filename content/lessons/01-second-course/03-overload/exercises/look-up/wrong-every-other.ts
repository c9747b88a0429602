/** @like wrong-long-queue */
let count = 0;

async function lookUp(item: string) {
  count++;
  if (count % 2 === 0) return new Response("busy", { status: 503 });
  const signal = AbortSignal.timeout(2_000);
  const url = `http://stock/items/${item}`;
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error("no such item");
  return await response.json();
}
