/** @like wrong-remembers-the-record */
const known: Record<string, object> = {};
async function move(id: string, address: string) {
  const url = `http://database/customers/${id}`;
  const response = await fetch(url);
  const customer = await response.json();
  known[id] = { ...known[id], ...customer, address };
  const body = JSON.stringify(known[id]);
  await fetch(url, { method: "PUT", body });
}
