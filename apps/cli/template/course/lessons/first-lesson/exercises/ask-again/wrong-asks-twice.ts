/** The app sends a question that nobody needs. Could it wait for the first answer a little longer? */
async function askServer() {
  const ask = () => fetch("http://server/lunch");
  const response = await Promise.race([ask(), ask()]);
  return response.json();
}
