import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

export type Network = { readonly roundTripMs: number; readonly kilobitsPerSecond: number };

/** The connections take turns with pieces of this size. */
const pieceBytes = 4_000;

/**
 * Puts a slow network in front of a local server, and returns its address. Chromium's own throttling applies to one page, so
 * the service worker would download at full speed.
 */
export async function behindNetwork(url: string, { roundTripMs, kilobitsPerSecond }: Network) {
  const { hostname, port } = new URL(url);
  let freeAtMs = 0;
  let bytes = 0;

  async function download(from: Socket, to: Socket) {
    for await (const chunk of from as AsyncIterable<Buffer>)
      for (let at = 0; at < chunk.length && !to.destroyed; at += pieceBytes) {
        const piece = chunk.subarray(at, at + pieceBytes);
        freeAtMs = Math.max(freeAtMs, performance.now()) + (8 * piece.length) / kilobitsPerSecond;
        await sleep(Math.max(0, freeAtMs - performance.now()));
        to.write(piece);
        bytes += piece.length;
      }
  }

  const proxy = createServer({ noDelay: true }, (browser) => {
    const host = connect({ host: hostname, port: Number(port), noDelay: true });
    const end = () => browser.end();
    browser.on("data", (request) => setTimeout(() => host.write(request), roundTripMs));
    browser.on("error", end).on("close", () => host.destroy());
    download(host.on("error", end), browser).then(end, end);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/`,
    downloadedBytes: () => bytes,
    close: () => proxy.close(),
  };
}
