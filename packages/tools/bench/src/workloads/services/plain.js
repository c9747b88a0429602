/** A client that retries by hand, and two servers. */
const post = (body) =>
  fetch("http://server/orders", {
    method: "POST",
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(100),
  });

export async function client({ self, report }) {
  for (let order = 1; ; order++) {
    const send = () => post({ id: `${self}-${order}` }).catch(send);
    report({ last: await (await send()).json() });
  }
}

export const server = () => async (request) => Response.json((await request.json()).id);

export const storing =
  ({ store }) =>
  async (request) => {
    const order = await request.json();
    await store.set(order.id, order);
    return Response.json(order.id);
  };
