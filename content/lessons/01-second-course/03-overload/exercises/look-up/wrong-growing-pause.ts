/** @like wrong-leaks */
let openCalls = 0;
let pauseMs = 1_000;
let closedUntil = 0;

async function lookUp(item: string) {
  if (openCalls >= 4 || Date.now() < closedUntil) {
    return new Response("busy", { status: 503 });
  }
  openCalls++;
  try {
    const signal = AbortSignal.timeout(2_000);
    const url = `http://stock/items/${item}`;
    return await fetch(url, { signal });
  } catch (error) {
    if (Date.now() >= closedUntil) {
      closedUntil = Date.now() + pauseMs;
      pauseMs *= 2;
    }
    throw error;
  } finally {
    openCalls--;
  }
}
