/** Next's development server, behind the token of `lightcone dev`. It shows drafts, errors and sources, so guests get none of its pages. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { Access } from "@lightcone/site-builder";
import { site } from "@lightcone/site-builder/folders";

const hostname = "127.0.0.1";
const refusal = "Open the address that “npm run dev:site” has printed, including its token.\n";

export async function serveWithNext(port: number, basePath: string, access: Access): Promise<void> {
  process.chdir(site);
  const { default: next } = await import("next"); // it reads the environment while it loads
  // Next would take all WebSockets of a server that it knows, so it gets one that never listens.
  const sockets = createServer();
  const app = next({ dev: true, dir: site, hostname, port, httpServer: sockets });
  await app.prepare();
  const answer = app.getRequestHandler();

  const server = createServer((request, response) => {
    if (access.signIn(request, response)) return;
    // A browser may ask for a sandboxed frame without cookies.
    const isSandbox = request.url?.split("?")[0] === `${basePath}/generated/sandbox/index.html`;
    if (isSandbox || access.isAuthor(request)) void answer(request, response);
    else response.writeHead(403, { "Content-Type": "text/plain; charset=utf-8" }).end(refusal);
  });
  server.on("upgrade", (request, socket, head) => {
    const isPassedOn = access.isAuthor(request) && sockets.emit("upgrade", request, socket, head);
    if (!isPassedOn) socket.destroy();
  });
  await once(server.listen(port, hostname), "listening");
}
