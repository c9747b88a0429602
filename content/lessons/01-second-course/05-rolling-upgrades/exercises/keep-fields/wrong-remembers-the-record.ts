/** The move undoes a change that version 2 has made since an earlier move. Does each move start from exactly what the database has now? */
const known = new Map<string, object>();
async function move(id: string, address: string) {
  const url = `http://database/customers/${id}`;
  if (!known.has(id)) known.set(id, await (await fetch(url)).json());
  const body = JSON.stringify({ ...known.get(id), address });
  await fetch(url, { method: "PUT", body });
}
