// @ts-check
import { randomUUID } from "node:crypto";

/**
 * Every program on this machine can reach the port, and pages may have drafts and solutions. So the server answers only requests
 * with the key that this function returns.
 * @param {import("node:http").Server} server
 */
export function requireKey(server) {
  const key = randomUUID();
  const listeners = server.listeners("request");
  server.removeAllListeners("request").on("request", (request, response) => {
    if (request.headers["lightcone-key"] !== key) response.writeHead(403).end();
    else for (const listener of listeners) listener.call(server, request, response);
  });
  server.removeAllListeners("upgrade").on("upgrade", (_request, socket) => socket.destroy());
  return key;
}
