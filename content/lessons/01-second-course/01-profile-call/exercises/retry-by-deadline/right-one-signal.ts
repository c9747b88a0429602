/** One signal ends all calls and pauses. */
async function getWithin(url: string, limitMs: number) {
  const deadline = AbortSignal.timeout(limitMs);
  const expired = new Promise((resolve) => deadline.addEventListener("abort", resolve));
  for (let attempt = 1; attempt <= 3; attempt++) {
    if (attempt > 1) await Promise.race([sleep(Math.random() * 20), expired]);
    const signal = AbortSignal.any([deadline, AbortSignal.timeout(50)]);
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;
  }
  throw new Error(`${url} gave no useful answer`);
}
