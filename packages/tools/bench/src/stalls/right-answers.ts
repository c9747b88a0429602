/** Right answers with random numbers or an endless timer, by exercise. Both commits check the same text. */
export const rightAnswers = {
  checkout: `async function checkout(order: string) {
  const headers = { "Idempotency-Key": crypto.randomUUID() };
  for (;;) {
    const request = { method: "POST", body: order, headers, signal: AbortSignal.timeout(500) };
    const response = await fetch("http://bank/charges", request).catch(() => null);
    if (response !== null) return response.json();
  }
}`,
  "never-back": `const W = 2;
const R = 2;

async function write(copy: Copy) {
  await first(W, replicas.map((url) => fetch(url, { method: "PUT", body: JSON.stringify(copy) })));
}

async function read() {
  const answers = await first(R, replicas.map((url) => fetch(url)));
  const copies: Copy[] = await Promise.all(answers.map((answer) => answer.json()));
  const newest = copies.reduce((a, b) => (b.version > a.version ? b : a));
  await new Promise((wake) => setTimeout(wake, 5 * Math.random()));
  await write(newest);
  return newest.address;
}`,
  "await-transfer": `async function awaitTransfer(order: string) {
  for (;;) {
    const request = { signal: AbortSignal.timeout(15_000) };
    const response = await fetch("http://bank/transfers/" + order + "?wait=true", request).catch(() => null);
    if ((await response?.json()) === "paid") return "thank you";
    await sleep(1_000 * Math.random());
  }
}`,
  "start-shop": `async function startShop() {
  let host = "";
  async function lookUp() {
    host = await (await fetch("http://catalog/hosts/lamps")).json();
  }
  await lookUp();
  setInterval(() => lookUp().catch(() => {}), 15_000);
  return async function lampsLeft() {
    const response = await fetch("http://" + host + "/lamps");
    return (await response.json()) + " in stock";
  };
}`,
};
