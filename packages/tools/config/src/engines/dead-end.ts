import { type AddressInfo, createServer } from "node:net";

/** The hosts that a browser reaches without the proxy. */
export const ownHosts = ["127.0.0.1", "localhost"] as const;

export type DeadEnd = { readonly port: number; close(): Promise<void> };

/**
 * A proxy that passes nothing on. A browser that uses it reaches no other machine and looks up no name, whatever its
 * updater or a page asks for.
 */
export async function openDeadEnd(): Promise<DeadEnd> {
  const server = createServer((socket) => socket.destroy()).unref();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    port: (server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
}
