import { once } from "node:events";
import { createServer } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { requestPage } from "./request-page.ts";
import { requireKey } from "./require-key.mjs";

test("a renderer answers only requests with its key", async () => {
  const server = createServer((_, response) => response.end("secret"));
  const key = requireKey(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  async function read(headers) {
    const { response, body } = await requestPage(`http://127.0.0.1:${server.address().port}/`, headers);
    return [response.status, String(body)];
  }

  expect(await read({ "lightcone-key": key })).toEqual([200, "secret"]);
  for (const headers of [{}, { "lightcone-key": "" }, { "lightcone-key": `${key}0` }])
    expect(await read(headers)).toEqual([403, ""]);
});
