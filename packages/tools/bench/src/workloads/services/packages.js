/** The programs of `plain.js`, with Hono and p-retry. */
import { Hono } from "hono";
import pRetry from "p-retry";

const post = (body) =>
  fetch("http://server/orders", {
    method: "POST",
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(100),
  });

export async function client({ self, report }) {
  for (let order = 1; ; order++) {
    const response = await pRetry(() => post({ id: `${self}-${order}` }), { minTimeout: 10 });
    report({ last: await response.json() });
  }
}

export const server = new Hono().post("/orders", async (c) => c.json((await c.req.json()).id));
