/** The folders of the compiled site in the package. This module replaces `packages/site-builder/src/folders.ts`, which has those of a clone. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** All compiled modules that use this one are in `dist/lib`. */
export const site = fileURLToPath(new URL("../site", import.meta.url));

const server = join(site, "apps/site");

export const compiled = {
  root: site,
  server,
  scripts: join(server, ".next/static"),
  files: join(site, "cells"),
  guides: join(site, "../../docs"),
  builtIn: join(site, "../course"),
  notices: join(server, ".next/notices.json"),
};
