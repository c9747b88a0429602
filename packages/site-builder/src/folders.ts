import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** The Next application. Its package name finds it from a bundle, too. */
export const site = dirname(createRequire(import.meta.url).resolve("@lightcone/site/package.json"));

const root = join(site, ".next/standalone");
const server = join(root, "apps/site");

/** The folders of the compiled site. */
export const compiled = {
  root,
  /** The folder in which the server runs. */
  server,
  /** The files that pages load from `/_next/static/`. */
  scripts: join(server, ".next/static"),
  /** The sandbox document and the modules for cells, served from the root of the site. The target `cell-modules` builds them. */
  files: join(site, "dist"),
  /** The Markdown files that `/docs/` shows. */
  guides: join(site, "../../docs"),
  /** The course that comes with Lightcone. */
  builtIn: join(site, "../../content"),
  notices: join(server, ".next/notices.json"),
};
