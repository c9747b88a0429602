/** Serves an export as a static host does: with its `_headers`, its 404 page and its base path. */
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import sirv from "sirv";
import { headersFor, parseHeaders, type Rule } from "../export/headers.ts";
import { site } from "../folders.ts";
import { startServer, type Served } from "./local-server.ts";

/** Port 0 takes any free one; otherwise the first free one from this number is taken. */
export async function serve({ dir = join(site, "out"), port = 4321, basePath = "" } = {}): Promise<Served> {
  const served = await startServer(port, async () => ({
    answer: staticHost({ dir, basePath, rules: () => rulesIn(dir) }),
  }));
  return { ...served, url: `${served.url.slice(0, -1)}${basePath}/` };
}

type Host = {
  readonly dir: string;
  readonly basePath: string;
  readonly rules: () => Rule[];
  /** Runs before the host looks for a file, and may write it. It gets the path from `dir`, with slashes. */
  readonly prepare?: (file: string) => Promise<void>;
};

export function staticHost({ dir, basePath, rules, prepare }: Host) {
  // Without `dev`, sirv lists the folder only once, and after another build it would send new files with their old lengths.
  const files = sirv(dir, { etag: true, brotli: true, gzip: true, dev: true });

  async function notFound(response: ServerResponse) {
    await prepare?.("404.html").catch(() => {}); // a plain text will do
    const page = await readFile(join(dir, "404.html")).catch(() => "Not found");
    response.writeHead(404, { "Content-Type": "text/html; charset=utf-8" }).end(page);
  }

  return async (request: IncomingMessage, response: ServerResponse): Promise<unknown> => {
    const { pathname } = new URL(request.url ?? "/", "http://host");
    if (!`${pathname}/`.startsWith(`${basePath}/`))
      return pathname === "/"
        ? response.writeHead(307, { Location: `${basePath}/` }).end()
        : notFound(response);
    const path = pathname.slice(basePath.length);
    const decoded = decode(path);
    if (decoded === null) return notFound(response);
    const index = decoded.replace(/\/?$/, "/index.html");
    for (const file of [decoded, index]) await prepare?.(file.slice(1));
    // Each page has one address, which ends with a slash.
    if (!path.endsWith("/") && existsSync(join(dir, index)))
      return response.writeHead(308, { Location: `${pathname}/` }).end();
    for (const [name, value] of headersFor(rules(), pathname)) response.setHeader(name, value);
    request.url = path;
    return files(request, response, () => void notFound(response));
  };
}

const rulesIn = (dir: string) =>
  existsSync(join(dir, "_headers")) ? parseHeaders(readFileSync(join(dir, "_headers"), "utf8")) : [];

/** The folder of the host for which an export was made, such as `/course`; empty for the root. */
export const basePathOf = (dir: string): string => rulesIn(dir)[0]?.pattern.replace(/\/\*$/, "") ?? "";

/** Decodes the percent signs of an address; null if they are invalid. On Windows, a backslash could lead out of the folder. */
function decode(path: string) {
  try {
    return /%5c/i.test(path) ? null : decodeURI(path);
  } catch {
    return null;
  }
}
