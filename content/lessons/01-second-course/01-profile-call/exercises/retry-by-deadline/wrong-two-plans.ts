/**
 * Your calls and pauses fit into some limits, but not into all. How much time is left when each of them begins?
 */
async function getWithin(url: string, limitMs: number) {
  const tries = limitMs < 150 ? 1 : 3;
  for (let attempt = 1; attempt <= tries; attempt++) {
    if (attempt > 1) await sleep(Math.random() * 20 * (attempt - 1));
    const signal = AbortSignal.timeout(Math.min(45, limitMs));
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;
  }
  throw new Error(`${url} gave no useful answer`);
}
