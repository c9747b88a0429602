/** While one search waits, another one runs, and both see the variables outside the function. Does each search have a list of its own? */
let names: string[] = [];

async function search(kind: string) {
  names = [];
  const response = await fetch(`http://catalog/products?kind=${kind}`);
  const products = await response.json();
  for (const product of products) {
    if (product.kind === kind) names.push(product.name);
  }
  return names.join(", ");
}
