// `await sleep(ms)` pauses, and `Math.random()` returns a number
// between 0 and 1.
async function getWithin(url: string, limitMs: number) {
  for (let attempt = 1; attempt <= 3; attempt++) {
    const signal = AbortSignal.timeout(limitMs);
    // After a timeout, response is null. Then `response.ok` would
    // throw, but `response?.ok` doesn't.
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;
  }
  throw new Error(`${url} gave no useful answer`);
}
