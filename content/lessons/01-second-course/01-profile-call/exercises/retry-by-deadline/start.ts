// `Date.now()` tells the time in milliseconds.
async function getWithin(url: string, limitMs: number) {
  for (let attempt = 1; attempt <= 3; attempt++) {
    if (attempt > 1) await sleep(Math.random() * 20 * (attempt - 1));
    const signal = AbortSignal.timeout(45);
    // After a timeout, response is null. Then `response.ok` would
    // throw, but `response?.ok` doesn't.
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;
  }
  throw new Error(`${url} gave no useful answer`);
}
