/**
 * A healthy answer takes up to 40 ms, but it may come much sooner. Does the first try get all the time there is,
 * even if that is little?
 */
async function getWithin(url: string, limitMs: number) {
  if (limitMs < 40) throw new Error("too little time for a call");
  const deadline = Date.now() + limitMs;
  for (let attempt = 1; attempt <= 3; attempt++) {
    const timeoutMs = Math.min(45, deadline - Date.now());
    const signal = AbortSignal.timeout(timeoutMs);
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404 || attempt === 3) break;

    const pauseMs = Math.random() * 10 * 2 ** attempt;
    if (Date.now() + pauseMs >= deadline) break;
    await sleep(pauseMs);
  }
  throw new Error(`${url} gave no useful answer`);
}
