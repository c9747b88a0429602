async function getWithin(url: string, limitMs: number) {
  // The pauses take up to 20 + 40 ms. The three tries share the rest.
  const timeoutMs = Math.floor((limitMs - 60) / 3);
  for (let attempt = 1; attempt <= 3; attempt++) {
    if (attempt > 1) await sleep(Math.random() * 20 * (attempt - 1));
    const signal = AbortSignal.timeout(timeoutMs);
    // After a timeout, response is null. Then `response.ok` would
    // throw, but `response?.ok` doesn't.
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;
  }
  throw new Error(`${url} gave no useful answer`);
}
