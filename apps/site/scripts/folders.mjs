// @ts-check
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** This package. */
export const site = fileURLToPath(new URL("..", import.meta.url));

const root = join(site, ".next/standalone");
const server = join(root, "apps/site");

/** The folders of the compiled site. */
export const compiled = {
  root,
  /** The folder in which the server runs. */
  server,
  /** The files that pages load from `/_next/static/`. */
  scripts: join(server, ".next/static"),
  /** The sandbox document and the modules for cells, served from the root of the site. `doors.mjs` builds them. */
  files: join(site, "dist"),
  /** The Markdown files that `/docs/` shows. */
  guides: join(site, "../../docs"),
  notices: join(server, ".next/notices.json"),
};
