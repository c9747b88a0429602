/** @like wrong-first-customer */
async function startShop() {
  let host = "";
  let lastUsed = -Infinity;
  return async function lampsLeft() {
    if (Date.now() - lastUsed > 5_000) host = await (await fetch("http://catalog/hosts/lamps")).json();
    lastUsed = Date.now();
    const response = await fetch(`http://${host}/lamps`);
    return `${await response.json()} in stock`;
  };
}
