// Builds the sandbox document: a single HTML file that contains its program and its policy.
import { build } from "esbuild";
import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

const here = dirname(fileURLToPath(import.meta.url));

/**
 * The document's own policy. It allows the one inline script by its hash and contains no address. With `'self'`, a cell
 * could still call `importScripts` and so send data to the site's own server. Workers inherit the policy. They need
 * `'unsafe-eval'` to run cells, and are started from a blob.
 *
 * @param {string} script
 */
export const policy = (script) =>
  [
    "default-src 'none'",
    `script-src 'sha256-${createHash("sha256").update(script).digest("base64")}' 'unsafe-eval'`,
    "worker-src blob:",
    "connect-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");

/**
 * Bundles a worker and the surrounding frame into `outDir/index.html`. The file refers to no other file, so it works
 * under any base path.
 *
 * @param {{ worker: string, outDir: string, dev?: boolean }} options `worker`: a module that calls `startWorker`;
 *   `dev`: readable instead of small code.
 * @returns {Promise<{ raw: number, gzip: number }>} the size of the document in bytes
 */
export async function bundleDocument({ worker, outDir, dev = false }) {
  const workerCode = await bundle({ entryPoints: [worker] }, dev);
  const contents = `import { startFrame } from "./src/frame.ts";
    startFrame(document.getElementById("worker").textContent);`;
  const script = await bundle({ stdin: { contents, resolveDir: here } }, dev);
  const html = Buffer.from(page(script, workerCode));
  await mkdir(outDir, { recursive: true });
  await writeFile(join(outDir, "index.html"), html);
  return { raw: html.length, gzip: gzipSync(html).length };
}

/**
 * Bundles a module that cells can import for `sandbox.run`. The modules in `core` are left out, because the
 * worker has them already.
 *
 * @param {{ entryPoint: string, core: readonly string[], resolveDir: string, dev?: boolean }} options
 * @returns {Promise<string>}
 */
export async function bundleEntryPoint({ entryPoint, core, resolveDir, dev = false }) {
  const entry = { stdin: { contents: `export * from ${JSON.stringify(entryPoint)};`, resolveDir } };
  /** The option `external` would also leave out the other entry points of these packages. @type {import("esbuild").Plugin} */
  const withoutCore = {
    name: "without the core",
    setup: (build) =>
      build.onResolve({ filter: /^[^.]/ }, ({ path }) => {
        const name = path.replace(/^@/, ""); // the worker has `@lightcone/simulation` under the name that cells write
        return core.includes(name) ? { path: name, external: true } : undefined;
      }),
  };
  const code = await bundle({ ...entry, format: "cjs", plugins: [withoutCore] }, dev);
  return `function (module, require) {${code}\n}`;
}

/**
 * @param {import("esbuild").BuildOptions} input
 * @param {boolean} dev
 * @returns {Promise<string>} a classic script
 */
async function bundle(input, dev) {
  const { outputFiles } = await build({
    format: "iife", // a module script would need CORS, which always fails for an opaque origin
    ...input,
    bundle: true,
    write: false,
    target: "es2022",
    banner: { js: '"use strict";' }, // called functions then cannot access their caller
    minify: !dev,
    legalComments: "none", // the site that serves the document lists the licenses
    logLevel: "warning",
  });
  const [script] = outputFiles ?? [];
  if (script === undefined) throw new Error("esbuild returned no script.");
  // Acorn has `<!--` in a regular expression. The escape means the same there and in strings, and HTML does not see it.
  return script.text.replaceAll("<!--", "<!-\\x2d");
}

/** The frame often shares the page's thread. So the worker's code is plain text, which that thread neither hashes nor compiles. */
const page = (/** @type {string} */ script, /** @type {string} */ workerCode) => {
  if (/<!--|<\/script/i.test(script + workerCode))
    throw new Error("The sandbox's script contains <!-- or </script>, which would break its script element.");
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy(script)}">
<title>Cell sandbox</title>
<main>
<h1>Cell sandbox</h1>
<p>This document runs the code of a lesson's cells, isolated from everything else. By itself it does nothing.</p>
</main>
<script type="text/plain" id="worker">${workerCode}</script>
<script>${script}</script>
</html>
`;
};
