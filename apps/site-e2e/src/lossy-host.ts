/** A proxy that drops one request in five, including those of the service worker. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request as send, type ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { openProxy } from "./proxy.ts";

/**
 * The fate of a request depends on the seed, the file and the number of earlier requests for it, but not on their order. Half of the
 * dropped requests get no answer, and the others get half of it. Only the first request for each page is safe, because the browser
 * would show an error page of its own.
 */
export async function openLossyHost(siteUrl: string, seed: number) {
  const site = new URL(siteUrl);
  const requested: string[] = [];
  const dropped: string[] = [];

  function fateOf(path: string): "refused" | "cut" | "sent" {
    const earlier = requested.filter((other) => other === path).length;
    requested.push(path);
    const digit = createHash("sha256").update(`${seed} ${path} ${earlier}`).digest().readUInt32BE() % 10;
    if (digit >= 2 || (earlier === 0 && path.endsWith("/"))) return "sent";
    dropped.push(path);
    return digit === 0 ? "refused" : "cut";
  }

  async function forward({ url = "/", method, headers }: IncomingMessage, response: ServerResponse) {
    const fate = fateOf(new URL(url, site).pathname);
    const request = send(site.origin + url, { method, headers: { ...headers, host: site.host } }).end();
    const [answer] = (await once(request, "response")) as [IncomingMessage];
    const body = await buffer(answer);
    if (fate === "refused" || (fate === "cut" && body.length === 0)) return void response.destroy();
    // If a connection has been used before, Chromium repeats a failed request without telling the page.
    response.writeHead(answer.statusCode!, { ...answer.headers, connection: "close" });
    if (fate === "sent") response.end(body);
    else response.write(body.subarray(0, Math.floor(body.length / 2)), () => response.destroy());
  }

  return {
    ...(await openProxy(site, forward)),
    requested,
    dropped,
  };
}
