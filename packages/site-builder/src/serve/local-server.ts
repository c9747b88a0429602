import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";

export type Served = { readonly url: string; readonly port: number; readonly close: () => Promise<void> };

type Handler = { readonly answer: RequestListener; readonly close?: () => Promise<void> };

/**
 * Starts a server that only this machine can reach. It takes its port first, because a site contains its own address. Requests wait
 * until `open` has made the handler for that address.
 */
export async function startServer<Opened extends Handler>(
  firstPort: number,
  open: (origin: string) => Promise<Opened>,
): Promise<Omit<Opened, keyof Handler> & Served> {
  const server = createServer();
  const port = await listen(server, firstPort);
  const origin = `http://localhost:${port}`;
  const opening = open(origin);
  server.on("request", (request, response) => {
    opening
      .then(({ answer }) => answer(request, response))
      .catch(({ message }: Error) => {
        if (response.headersSent) response.destroy();
        else response.writeHead(500, { "Content-Type": "text/plain; charset=utf-8" }).end(message);
      });
  });
  try {
    const { answer: _answer, close, ...more } = await opening;
    return { ...more, url: `${origin}/`, port, close: () => end(server).then(close) };
  } catch (error) {
    await end(server);
    throw error;
  }
}

const end = (server: Server): Promise<void> =>
  new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });

/**
 * Listens on the port, or on the first free one after it. A port is free if no other server has it under the name `localhost`, which may
 * mean 127.0.0.1 or [::1].
 * @param port 0 for any
 */
async function listen(server: Server, port: number): Promise<number> {
  if (port !== 0 && !(await isFree(port, "::1"))) return listen(server, port + 1);
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException) => {
      if (error.code === "EADDRINUSE") resolve(listen(server, port + 1));
      else reject(error);
    };
    server.once("error", onError);
    server.listen(port, "127.0.0.1", () => {
      server.off("error", onError);
      resolve((server.address() as AddressInfo).port);
    });
  });
}

/** Whether no server has the port at this address; a machine without the address has none. */
const isFree = (port: number, host: string) =>
  new Promise((resolve) => {
    const probe = createServer();
    probe.once("error", ({ code }: NodeJS.ErrnoException) => resolve(code !== "EADDRINUSE"));
    probe.listen(port, host, () => probe.close(() => resolve(true)));
  });
