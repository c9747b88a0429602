/** @like wrong-last-answer */
const W = 2;
const R = 1;

// Ann calls write({ version: 1, address: "9 New Lane" }).
async function write(copy: Copy) {
  const put = { method: "PUT", body: JSON.stringify(copy) };
  const calls = replicas.map((url) => fetch(url, put));
  await first(W, calls);
}

async function read() {
  const calls = replicas.map((url) => fetch(url));
  let newest = { version: -1, address: "" };
  for (const answer of await first(R, calls)) {
    const copy = await answer.json();
    if (copy.version > newest.version) newest = copy;
  }
  await write(newest);
  return newest.address;
}
