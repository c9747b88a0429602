async function askServer() {
  // With `signal: AbortSignal.timeout(500)` among its options, `fetch` would throw after 500 ms.
  const response = await fetch("http://server/lunch");
  return response.json();
}
