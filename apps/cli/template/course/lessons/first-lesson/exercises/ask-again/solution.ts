async function askServer() {
  const ask = () => fetch("http://server/lunch", { signal: AbortSignal.timeout(500) });
  const response = await ask().catch(ask);
  return response.json();
}
