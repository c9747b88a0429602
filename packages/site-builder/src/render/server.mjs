// @ts-check
/**
 * Runs the compiled site in its own process, on a free port that only this machine can reach. `renderer.ts` starts it, sets the
 * course in environment variables, and gets the port. The process ends with its parent, even if the parent crashes.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

process.on("disconnect", () => process.exit());
// The parent asks for an answer to be sure that it has all earlier messages: the reasons of failed pages.
process.on("message", () => process.send?.({ isDone: true }));

Object.assign(globalThis, {
  onPageFailure: (/** @type {string} */ path, /** @type {string} */ reason) =>
    process.send?.({ path, reason }),
});

const require = createRequire(join(process.cwd(), "package.json"));
const { config } = JSON.parse(readFileSync(".next/required-server-files.json", "utf8"));
process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(config);
require("next");
const { startServer } = require("next/dist/server/lib/start-server");
await startServer({
  dir: process.cwd(),
  isDev: false,
  hostname: "127.0.0.1",
  port: 0,
  allowRetry: false,
});
process.send?.({ port: Number(process.env.PORT) });
