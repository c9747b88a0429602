/** @like wrong-fixed-timeout */
async function getWithin(url: string, limitMs: number) {
  const deadline = Date.now() + limitMs;
  for (let attempt = 1; attempt <= 3; attempt++) {
    const signal = AbortSignal.timeout(Math.min(45, Math.max(0, deadline - Date.now())));
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404 || attempt === 3) break;

    const pauseMs = Math.random() * 10 * 2 ** attempt;
    if (Date.now() >= deadline) break;
    await sleep(pauseMs);
  }
  throw new Error(`${url} gave no useful answer`);
}
