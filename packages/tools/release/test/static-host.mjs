// @ts-check
/** A static server that imitates a host. It shares no code with `lightcone start`, whose mistakes it would otherwise repeat. */
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, relative } from "node:path";

/**
 * @typedef {object} Host
 * @property {string} folder
 * @property {string} [under] The path at which the host serves the folder.
 * @property {string} missing The address of the page for unknown addresses.
 * @property {RegExp | undefined} [hidden] The files that the host does not publish.
 * @property {{ rules: number, line: number }} [headers] The host reads `_headers`, up to these limits.
 * @property {boolean} [dropsHtml] The host redirects `/a.html` to `/a`.
 * @property {boolean} [sendsGzip] The host sends `a.gz` for `a`.
 * @property {(path: string) => string} [keyOf] Paths with the same key name the same file.
 */

/** Only the types that every host knows: nginx has none for `.mjs`. @type {Record<string, string>} */
const types = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "application/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".png": "image/png",
};

/**
 * Serves a folder while `use` runs, or until it calls `stop`.
 * @param {Host} host
 * @param {(origin: string, stop: () => void) => Promise<unknown>} use
 */
export async function withHost(host, use) {
  const { folder, under = "", keyOf = (path) => path } = host;
  const files = new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => `/${relative(folder, join(entry.parentPath, entry.name))}`)
      .filter((path) => !host.hidden?.test(path))
      .map((path) => [keyOf(under + path), join(folder, path)]),
  );
  const rules = host.headers ? rulesIn(readFileSync(join(folder, "_headers"), "utf8"), host.headers) : [];
  const find = (/** @type {string} */ path) => files.get(keyOf(decodeURIComponent(path)));

  const server = createServer((request, response) => {
    const { pathname, search } = new URL(request.url ?? "/", "http://host");
    const redirect = (/** @type {string} */ to) => response.writeHead(301, { Location: to + search }).end();
    if (find(`${pathname}/index.html`)) return redirect(`${pathname}/`);
    if (host.dropsHtml && pathname.endsWith(".html") && find(pathname))
      return redirect(pathname.replace(/((?<=\/)index)?\.html$/, ""));
    const path = pathname.replace(/\/$/, "/index.html");
    const found = find(path) ?? (host.dropsHtml ? find(`${path}.html`) : undefined);
    const file = found ?? find(host.missing);
    if (file === undefined) return response.writeHead(404).end();
    for (const { headers } of rules.filter(({ matches }) => matches(pathname)))
      for (const [name = "", value = ""] of headers) response.appendHeader(name, value);
    const gzipped = host.sendsGzip ? find(`${path}.gz`) : undefined;
    if (gzipped) response.setHeader("Content-Encoding", "gzip");
    response.setHeader("Content-Type", types[extname(file)] ?? "application/octet-stream");
    return response.writeHead(found ? 200 : 404).end(readFileSync(gzipped ?? file));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  const stop = () => server.close().closeAllConnections();
  try {
    await use(`http://127.0.0.1:${port}`, stop);
  } finally {
    stop();
  }
}

/** @param {string} text @param {NonNullable<Host["headers"]>} limits */
function rulesIn(text, limits) {
  const rules = text.match(/^\/.*(\n .*)*/gm) ?? [];
  if (rules.length > limits.rules || text.split("\n").some((line) => line.length > limits.line))
    throw new Error(
      `The host reads only ${limits.rules} rules of _headers, and lines of ${limits.line} characters.`,
    );
  return rules.map((rule) => {
    const [pattern = "", ...lines] = rule.split("\n");
    /** @param {string} path */
    const matches = (path) =>
      pattern.endsWith("*") ? path.startsWith(pattern.slice(0, -1)) : path === pattern;
    return { matches, headers: lines.map((line) => line.trim().split(/: (.*)/)) };
  });
}
