async function startShop() {
  const find = async () => (await fetch("http://catalog/hosts/lamps")).json();
  let host = await find();
  setInterval(async () => {
    try {
      host = await find();
    } catch {}
  }, 15_000);
  return async function lampsLeft() {
    const response = await fetch(`http://${host}/lamps`);
    return `${await response.json()} in stock`;
  };
}
