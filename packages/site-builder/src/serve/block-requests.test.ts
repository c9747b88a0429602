import { request, type OutgoingHttpHeaders } from "node:http";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { createAccess, createToken } from "./access.ts";
import { maySave, receiveBlockRequest } from "./block-requests.ts";
import { startServer, type Served } from "./local-server.ts";

const answer = vi.fn(async () => ({ kind: "done", source: "", place: "" }) as const);
const access = createAccess(createToken());
let served: Served;
beforeAll(async () => {
  served = await startServer(0, async () => ({
    answer: (asked, response) => receiveBlockRequest(asked, response, access, answer),
  }));
});
afterAll(() => served.close());
beforeEach(() => void answer.mockClear());

/** Sends the request of a lesson's page to this test's server, with other headers. Returns the status. */
function send(changed: Record<string, string | null> = {}, { method = "POST", body = '{"id":"é"}' } = {}) {
  const all = {
    cookie: access.cookie,
    host: "localhost:PORT",
    origin: "http://localhost:PORT",
    referer: "http://localhost:PORT/lessons/a/",
    "sec-fetch-site": "same-origin",
    "content-type": "application/json",
    "content-length": String(Buffer.byteLength(body)),
    ...changed,
  };
  const headers: OutgoingHttpHeaders = {};
  for (const [name, value] of Object.entries(all))
    if (value !== null) headers[name] = value.replace("PORT", String(served.port));
  return new Promise((resolve, reject) => {
    request({ host: "127.0.0.1", port: served.port, method, headers, agent: false }, (response) => {
      expect(response.headers).not.toHaveProperty("access-control-allow-origin");
      resolve(response.resume().statusCode);
    })
      .on("error", reject)
      .end(body);
  });
}

test.each([
  {},
  { host: "127.0.0.1:PORT", origin: "http://127.0.0.1:PORT" },
  { referer: null, "sec-fetch-site": null },
])("the author's own page is answered, with %j", async (headers) => {
  expect(await send(headers)).toBe(200);
  expect(answer).toHaveBeenCalledExactlyOnceWith({ id: "é" });
});

test.each([
  ["a program without the token", { cookie: null }],
  ["the author of another course", { cookie: createAccess(createToken()).cookie }],
  ["another site", { origin: "https://other.example" }],
  ["another port", { origin: "http://localhost:1" }],
  ["a similar origin", { origin: "http://localhost:PORT.other.example" }],
  ["the sandbox", { origin: "null" }],
  ["a program that names no origin", { origin: null }],
  ["a site whose name leads here", { host: "other.example:PORT", origin: "http://other.example:PORT" }],
  ["a proxy on another port", { host: "localhost:1", origin: "http://localhost:1" }],
  ["a tunnel", { "x-forwarded-for": "192.0.2.1" }],
  ["a page that the browser calls foreign", { "sec-fetch-site": "same-site" }],
  ["an embed", { referer: "http://localhost:PORT/embed/a/sum/" }],
])("%s is refused", async (_, headers) => {
  expect(await send(headers)).toBe(403);
  expect(answer).not.toHaveBeenCalled();
});

test("another machine is refused, whatever its headers say", async () => {
  const headers = { cookie: access.cookie, host: "localhost:1", origin: "http://localhost:1" };
  const writeHead = vi.fn(() => ({ end() {} }));
  for (const remoteAddress of ["192.0.2.1", "127.0.0.1"])
    await receiveBlockRequest(
      { headers, socket: { remoteAddress, localPort: 1 } },
      { writeHead },
      access,
      answer,
    );
  expect(writeHead.mock.calls.map(([status]) => status)).toEqual([403, 400]);
});

test("a form, another method and a huge request are refused unread", async () => {
  expect(await send({ "content-type": "text/plain" })).toBe(400);
  expect(await send({}, { method: "OPTIONS" })).toBe(400);
  expect(await send({ "content-length": "4000001" })).toBe(413);
  expect(answer).not.toHaveBeenCalled();
});

test("a body that is not JSON is passed on as null", async () => {
  await send({}, { body: "{" });
  expect(answer).toHaveBeenCalledExactlyOnceWith(null);
});

test("only the home page, lessons and labs get the tools", () => {
  const paths = [
    "/",
    "/lessons/a/",
    "/labs/b/",
    "/embed/a/sum/",
    "/embed/notebook/",
    "/notebook/",
    "/docs/games/",
  ];
  expect(paths.filter(maySave)).toEqual(["/", "/lessons/a/", "/labs/b/"]);
});
