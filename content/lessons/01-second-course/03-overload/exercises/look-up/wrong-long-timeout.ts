/** Lost queries keep their places until the timeout ends, and meanwhile the shop refuses everybody. A customer leaves after 600 ms, so how long is her query worth waiting for? */
let openCalls = 0;

async function lookUp(item: string) {
  if (openCalls >= 5) {
    return new Response("busy", { status: 503 });
  }
  openCalls++;
  try {
    const signal = AbortSignal.timeout(15_000);
    const url = `http://stock/items/${item}`;
    const response = await fetch(url, { signal });
    if (!response.ok) throw new Error("no such item");
    return await response.json();
  } finally {
    openCalls--;
  }
}
