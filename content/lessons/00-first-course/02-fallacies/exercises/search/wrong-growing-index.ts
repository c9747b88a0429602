/** The lamps in the catalog come and go. Does each search wait for an answer of its own, and name only what is in it? */
const index = new Map<string, string>();
async function search(kind: string) {
  const products = await (await fetch(`http://catalog/products?kind=${kind}`)).json();
  for (const p of products) index.set(p.name, p.kind);
  return [...index]
    .filter(([, k]) => k === kind)
    .map(([name]) => name)
    .join(", ");
}
