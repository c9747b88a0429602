/** Only the catalog knows where the lamps are now, and only the machine that has them can count them. Which address has the shop used for this customer, and how old was it? */
async function startShop() {
  let host: string | undefined;

  async function lampsLeft() {
    host ??= await (await fetch("http://catalog/hosts/lamps")).json();
    const response = await fetch(`http://${host}/lamps`);
    return `${await response.json()} in stock`;
  }
  return lampsLeft; // runs for each customer
}
