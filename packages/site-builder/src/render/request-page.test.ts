import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { requestPage } from "./request-page.ts";

const halfPage = "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf";

test.each<[string, (socket: Socket) => void, string]>([
  ["is reset", (socket) => socket.resetAndDestroy(), "ECONNRESET"],
  ["ends in the middle of a page", (socket) => socket.end(halfPage), "other side closed"],
])("if the connection %s, the error names the address and the cause", async (_, answer, cause) => {
  const server = createServer((socket) => socket.once("data", () => answer(socket)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/pages.json`;

  await expect(requestPage(url, {})).rejects.toThrow(new RegExp(`${url} .*${cause}`));
});
