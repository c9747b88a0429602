// @ts-check
/**
 * Serves the exported site as a static host does: with its `_headers`, its 404 page and its base path.
 * `npm start` runs this file; the browser tests import `serve`.
 */
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import sirv from "sirv";
import { headersFor, parseHeaders } from "../export/headers.mjs";
import { site } from "../folders.mjs";

const exported = join(site, "out");

/**
 * @param {{ dir?: string, port?: number, basePath?: string }} options `port` 0 takes any free one
 * @returns {Promise<{ url: string, port: number, close(): Promise<void> }>}
 */
export async function serve({ dir = exported, port = 4321, basePath = "" } = {}) {
  const rules = existsSync(join(dir, "_headers"))
    ? parseHeaders(readFileSync(join(dir, "_headers"), "utf8"))
    : [];
  const files = sirv(dir, { etag: true, brotli: true, gzip: true });
  const missing = existsSync(join(dir, "404.html"))
    ? readFileSync(join(dir, "404.html"))
    : Buffer.from("Not found");

  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://host");
    const notFound = () => {
      response.writeHead(404, { "Content-Type": "text/html; charset=utf-8" }).end(missing);
    };
    if (!`${pathname}/`.startsWith(`${basePath}/`)) {
      if (pathname === "/") response.writeHead(307, { Location: `${basePath}/` }).end();
      else notFound();
      return;
    }
    const path = pathname.slice(basePath.length);
    const decoded = decode(path);
    if (decoded === null) return notFound();
    // Each page has one address, which ends with a slash.
    if (!path.endsWith("/") && existsSync(join(dir, decoded, "index.html"))) {
      response.writeHead(308, { Location: `${pathname}/` }).end();
      return;
    }
    for (const [name, value] of headersFor(rules, pathname)) response.setHeader(name, value);
    request.url = path;
    files(request, response, notFound);
  });

  const taken = await listen(server, port);
  return {
    url: `http://localhost:${taken}${basePath}/`,
    port: taken,
    close: () => end(server),
  };
}

/** The folder of the host for which an export was made, such as `/course`; empty for the root. @param {string} dir */
export function basePathOf(dir) {
  const [rule] = parseHeaders(readFileSync(join(dir, "_headers"), "utf8"));
  return rule?.pattern.replace(/\/\*$/, "") ?? "";
}

/** @param {import("node:http").Server} server @returns {Promise<void>} */
export const end = (server) =>
  new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });

/** Decodes the percent signs of an address; null if they are invalid. @param {string} path */
function decode(path) {
  try {
    return decodeURI(path);
  } catch {
    return null;
  }
}

/**
 * Listens on the port, or on the first free one after it. A port is free if no other server has it under the name `localhost`, which may
 * mean 127.0.0.1 or [::1].
 * @param {import("node:http").Server} server
 * @param {number} port 0 for any
 * @returns {Promise<number>}
 */
export async function listen(server, port) {
  if (port !== 0 && !(await isFree(port, "::1"))) return listen(server, port + 1);
  return new Promise((resolve, reject) => {
    /** @param {NodeJS.ErrnoException} error */
    const onError = (error) => {
      if (error.code === "EADDRINUSE") resolve(listen(server, port + 1));
      else reject(error);
    };
    server.once("error", onError);
    server.listen(port, "127.0.0.1", () => {
      server.off("error", onError);
      resolve(/** @type {import("node:net").AddressInfo} */ (server.address()).port);
    });
  });
}

/** Whether no server has the port at this address; a machine without the address has none. @param {number} port @param {string} host */
const isFree = (port, host) =>
  new Promise((resolve) => {
    const probe = createServer();
    probe.once("error", (/** @type {NodeJS.ErrnoException} */ { code }) => resolve(code !== "EADDRINUSE"));
    probe.listen(port, host, () => probe.close(() => resolve(true)));
  });

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (!existsSync(join(exported, "index.html"))) {
    console.error("There is nothing to serve yet: run `npm start`, which builds the site first.");
    process.exit(1);
  }
  const basePath = process.env.LIGHTCONE_BASE_PATH ?? "";
  const { url, close } = await serve({ port: Number(process.env.PORT ?? 4321), basePath });
  console.log(`\n  Lightcone is at ${url}\n  Ctrl+C ends it.\n`);
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) process.once(signal, () => void close());
}
