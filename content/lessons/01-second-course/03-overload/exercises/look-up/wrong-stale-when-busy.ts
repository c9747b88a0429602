/** A customer gets a remembered answer, although lamps may have been sold since. If the shop can't ask the stock, it has to refuse. */
const known = new Map<string, unknown>();
let openCalls = 0;

async function lookUp(item: string) {
  if (openCalls >= 4) {
    return known.get(item) ?? new Response("busy", { status: 503 });
  }
  openCalls++;
  try {
    const signal = AbortSignal.timeout(2_000);
    const url = `http://stock/items/${item}`;
    const response = await fetch(url, { signal });
    if (!response.ok) throw new Error("no such item");
    known.set(item, await response.json());
    return known.get(item);
  } finally {
    openCalls--;
  }
}
