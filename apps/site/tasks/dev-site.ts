/**
 * `npm run dev:site`: `lightcone dev` watches and records the course, and Next's development server shows it. After a change in a package,
 * this task rebuilds the sandbox, the modules for cells and the command. That records no lesson again, because unfinished work would
 * overwrite the outputs of all of them.
 */
import type { ChildProcess } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createAccess, loadToken, type Modules } from "@lightcone/site-builder";
import {
  buildModules,
  buildSandbox,
  moduleFiles,
  readStandardModules,
  writeModuleFiles,
} from "@lightcone/site-builder/cell-modules";
import { site } from "@lightcone/site-builder/folders";
import { writeNotices } from "@lightcone/site-builder/notices";
import { onChange, repeatable } from "@lightcone/site-builder/watch";
import { serveWithNext } from "./next-server.ts";
import { chosenCourse, root, runQuietly, startLightcone } from "./workspace.ts";

const { PORT: port = "4321", LIGHTCONE_BASE_PATH: basePath = "", LIGHTCONE_ORIGIN: origin } = process.env;
const address = `http://localhost:${port}`;
const access = createAccess(loadToken(root));
const course = chosenCourse();
const generated = join(site, "public/generated");

let standard: ReturnType<typeof readStandardModules> | null = null;
let own: Modules | null = null;
let recorder: ChildProcess | undefined;

/** Every page imports `changes.json`, so Next renders the open ones again. */
function updatePages() {
  if (standard !== null) writeModuleFiles(moduleFiles(own, standard), generated);
  writeFileSync(join(generated, "changes.json"), `{ "at": ${Date.now()} }\n`);
}

const sandbox = repeatable("sandbox", async () => {
  await buildSandbox({ outDir: join(generated, "sandbox"), dev: true });
  updatePages();
});
const modules = repeatable("modules for cells", async () => {
  standard = null; // the build is about to replace the index
  await buildModules({ outDir: generated, dev: true });
  standard = readStandardModules(generated);
  updatePages();
});
const command = repeatable("lightcone", async () => {
  if (!(await runQuietly("@lightcone/cli:build"))) throw new Error("The command was not built.");
  recorder?.kill();
  recorder = startLightcone(["dev"], {
    cwd: course,
    env: { ...process.env, LIGHTCONE_PARENT_SERVER: access.addToken(`${address}${basePath}/`) },
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  }).on("message", (message: { modules?: Modules | null }) => {
    if (message.modules !== undefined) own = message.modules;
    updatePages();
  });
});

await Promise.all([sandbox(), modules(), writeNotices(site, join(site, ".next/notices.json"))]);
Object.assign(process.env, {
  NEXT_TELEMETRY_DISABLED: "1",
  LIGHTCONE_COURSE: course,
  LIGHTCONE_BUILT_IN: join(site, "../../content"),
  LIGHTCONE_GENERATED: generated,
  LIGHTCONE_ORIGIN: origin || address,
});
await serveWithNext(Number(port), basePath, access);
void command();

const inSandbox = /^(base|cells|sandbox|simulation)\/src\//;
const inCells =
  /^(base|cells|simulation|services|histories|explorer|checkers|diagrams|opponent|games|protocols)\/(src\/|matrix\/|package\.json$)/;
onChange(join(root, "packages"), (path) => {
  if (path.includes(".test.")) return;
  if (inSandbox.test(path)) void sandbox();
  if (inCells.test(path)) void modules();
  if (inSandbox.test(path) || inCells.test(path)) void command();
});

process.once("exit", () => recorder?.kill());
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit());
