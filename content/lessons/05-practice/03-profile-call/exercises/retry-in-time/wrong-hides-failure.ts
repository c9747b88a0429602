/**
 * No call has succeeded, but your function does not throw, so its caller cannot choose a fallback. What should happen
 * after the last try?
 */
async function getWithin(url: string, limitMs: number) {
  const deadline = Date.now() + limitMs;
  for (let attempt = 1; attempt <= 3; attempt++) {
    const signal = AbortSignal.timeout(Math.min(45, deadline - Date.now()));
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404 || attempt === 3) break;

    const pauseMs = Math.random() * 10 * 2 ** attempt;
    if (Date.now() + pauseMs >= deadline) break;
    await sleep(pauseMs);
  }
  return null;
}
