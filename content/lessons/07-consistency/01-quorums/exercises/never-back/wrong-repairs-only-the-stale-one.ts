/** A replica may crash at any moment, even just after it has answered. Does a read or a write depend on one particular replica? */
const W = 2;
const R = 2;

async function write(copy: Copy) {
  const put = { method: "PUT", body: JSON.stringify(copy) };
  const calls = replicas.map((url) => fetch(url, put));
  await first(W, calls);
}

async function read() {
  const calls = replicas.map(async (url) => ({ url, copy: await (await fetch(url)).json() }));
  const answers = await first(R, calls);
  const newest = answers.map(({ copy }) => copy).reduce((a, b) => (b.version > a.version ? b : a));
  const stale = answers.filter(({ copy }) => copy.version < newest.version);
  await Promise.all(stale.map(({ url }) => fetch(url, { method: "PUT", body: JSON.stringify(newest) })));
  return newest.address;
}
