/** Opens the site's sandbox in Chromium, without building the site. */
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { names } from "@lightcone/cells/library";
import { kernel } from "@lightcone/cells/library/kernel";
import { mayImport, opponentModule, toWorkspaceName } from "@lightcone/cells/module-names";
import type { CellResult, RunRequest } from "@lightcone/cells/runtime";
import type * as SandboxBundler from "@lightcone/sandbox/bundle";
import { build } from "esbuild";
import { cpuClock, launchChromium } from "../chromium.ts";

/** `cpuMs` covers all processes of the browser, including the compiler's threads and the start of the next worker. */
type Timed = { readonly result: CellResult; readonly wallMs: number; readonly cpuMs: number };

type EntryPointCode = { readonly name: string; readonly code: string };

/** A global of the page. */
declare const sandbox: Record<
  "run" | "rerun",
  (request: RunRequest, listener?: object, entryPoints?: EntryPointCode[]) => Promise<CellResult>
>;

const core = Object.keys(kernel);

export type TimedSandbox = Awaited<ReturnType<typeof openSandbox>>;

/** `root` is the checkout whose sandbox and library are measured. */
export async function openSandbox(root: string) {
  const [document, script] = await Promise.all([sandboxDocument(root), pageScript(root)]);
  const browser = await launchChromium();
  const page = await browser.newPage();
  for (const [path, body] of Object.entries({ "": "<!doctype html>", sandbox: document }))
    await page.route(`http://localhost/${path}`, (route) =>
      route.fulfill({ contentType: "text/html", body }),
    );
  await page.goto("http://localhost/");
  await page.addScriptTag({ content: script });
  await page.evaluate(() => sandbox.run({ chain: [{ id: "start", source: "" }], seed: 1, budget: 1 }));
  const cpuMs = await cpuClock(browser);
  return {
    /** Runs a request in a new worker. With `group`, it runs in a worker that is kept for all of these requests. */
    async time(request: RunRequest, group?: readonly RunRequest[]): Promise<Timed> {
      // Playwright transfers a string much faster than a large object.
      const task = JSON.stringify([
        group ? "rerun" : "run",
        request,
        await entryPointsOf(group ?? [request], root),
      ]);
      const before = await cpuMs();
      const { json, wallMs } = await page.evaluate(runInPage, task);
      return { cpuMs: (await cpuMs()) - before, wallMs, result: JSON.parse(json) as CellResult };
    },
    close: () => browser.close(),
  };
}

async function runInPage(task: string) {
  const [method, request, entryPoints] = JSON.parse(task) as ["run" | "rerun", RunRequest, EntryPointCode[]];
  const startMs = performance.now();
  const result = await sandbox[method](request, {}, entryPoints);
  return { wallMs: performance.now() - startMs, json: JSON.stringify(result) };
}

const bundles = new Map<string, Promise<EntryPointCode>>();

function entryPointsOf(requests: readonly RunRequest[], root: string): Promise<EntryPointCode[]> {
  const cells = requests.flatMap(({ chain }) => chain);
  const used = [...names, opponentModule].filter(
    (name) => !core.includes(name) && cells.some(({ source }) => mayImport(source, name)),
  );
  return Promise.all(
    used.map((name) => {
      const key = join(root, name);
      if (!bundles.has(key)) bundles.set(key, bundleModule(name, root));
      return bundles.get(key)!;
    }),
  );
}

async function bundleModule(name: string, root: string): Promise<EntryPointCode> {
  const { bundleEntryPoint } = await importBundler(root);
  // Release 1.5.0, which has this package, knows each module as `@lightcone/NAME`, also in its worker.
  const hasFormerNames = existsSync(join(root, "packages/cell-library"));
  const prefix = hasFormerNames ? "@" : "";
  const code = await bundleEntryPoint({
    entryPoint: hasFormerNames ? prefix + name : toWorkspaceName(name),
    core: core.map((module) => prefix + module),
    resolveDir: root,
  });
  return { name: prefix + name, code };
}

const importBundler = (root: string): Promise<typeof SandboxBundler> =>
  import(pathToFileURL(join(root, "packages/sandbox/bundle.mjs")).href);

async function sandboxDocument(root: string): Promise<string> {
  const { bundleDocument } = await importBundler(root);
  const outDir = await mkdtemp(join(tmpdir(), "lightcone-bench-"));
  try {
    await bundleDocument({ worker: join(root, "apps/site/sandbox/worker.ts"), outDir });
    return await readFile(join(outDir, "index.html"), "utf8");
  } finally {
    await rm(outDir, { recursive: true });
  }
}

async function pageScript(resolveDir: string): Promise<string> {
  const contents = `import { createSandbox } from "@lightcone/sandbox";
    globalThis.sandbox = createSandbox({ url: "/sandbox", stallSeconds: 60 });`;
  const { outputFiles } = await build({ stdin: { contents, resolveDir }, bundle: true, write: false });
  return outputFiles[0]!.text;
}
