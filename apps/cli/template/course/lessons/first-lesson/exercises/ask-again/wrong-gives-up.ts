/** After a lost message, Ada still does not know the time. When could the app ask again? */
async function askServer() {
  const response = await fetch("http://server/lunch", { signal: AbortSignal.timeout(500) });
  return response.json();
}
