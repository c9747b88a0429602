async function getWithin(url: string, limitMs: number) {
  const deadline = Date.now() + limitMs;
  for (let attempt = 1; attempt <= 3; attempt++) {
    const timeoutMs = Math.min(45, deadline - Date.now());
    const signal = AbortSignal.timeout(timeoutMs);
    // The response is null after a timeout.
    const response = await fetch(url, { signal }).catch(() => null);
    if (response?.ok) return response.json();
    if (response?.status === 404 || attempt === 3) break;

    const pauseMs = Math.random() * 10 * 2 ** attempt;
    if (Date.now() + pauseMs >= deadline) break;
    await sleep(pauseMs);
  }
  throw new Error(`${url} gave no useful answer`);
}
