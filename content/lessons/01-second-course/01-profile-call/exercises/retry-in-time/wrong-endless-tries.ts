/** Each call is more work for the service. What stops your function after a healthy answer, or after the third call? */
async function getWithin(url: string, limitMs: number) {
  const deadline = Date.now() + limitMs;
  for (let attempt = 1; ; attempt++) {
    const signal = AbortSignal.timeout(Math.min(45, deadline - Date.now()));
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404) break;

    const pauseMs = Math.random() * 20;
    if (Date.now() + pauseMs >= deadline) break;
    await sleep(pauseMs);
  }
  throw new Error(`${url} gave no useful answer`);
}
