import type { IncomingMessage } from "node:http";

/**
 * Whether a request comes straight from this machine, for the server's own address. The peer and the forwarding headers exclude other
 * machines, also through a tunnel. The host excludes a site whose name leads to this machine.
 */
export function isFromOwnMachine({ headers, socket }: IncomingMessage): boolean {
  if (socket.remoteAddress !== "127.0.0.1") return false;
  const isOwnHost = ["localhost", "127.0.0.1"].some(
    (name) => new URL(`http://${name}:${socket.localPort}`).host === headers.host,
  );
  const isForwarded = Object.keys(headers).some((name) => /^(?:forwarded|via|x-forwarded-.*)$/.test(name));
  return isOwnHost && !isForwarded;
}
