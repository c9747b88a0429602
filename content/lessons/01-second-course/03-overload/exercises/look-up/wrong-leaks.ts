/** The failed queries are long past, but the shop still turns people away. Does something outlast a failure, such as a call that still counts as open, or a long pause? */
let openCalls = 0;

async function lookUp(item: string) {
  if (openCalls >= 4) return new Response("busy", { status: 503 });
  openCalls++;
  const signal = AbortSignal.timeout(2_000);
  const url = `http://stock/items/${item}`;
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error("no such item");
  openCalls--;
  return await response.json();
}
