import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

type Forward = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

/** Starts a server in front of a site. If `forward` fails, the connection breaks. */
export async function openProxy(site: URL, forward: Forward) {
  const server = createServer(
    (request, response) => void forward(request, response).catch(() => response.destroy()),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${site.pathname}`,
    close: () => server.close().closeAllConnections(),
  };
}
