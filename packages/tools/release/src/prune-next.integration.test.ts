import { existsSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { pruneNext } from "./prune-next.mjs";

const used = {
  "site/server.js": `require("next"); require('next/dist/start')`,
  "modules/next/package.json": `{ "main": "./dist/main.js" }`,
  "modules/next/dist/main.js": `require("./folder")`,
  "modules/next/dist/start.js": `const worker = require.resolve("./worker.js")`,
  "modules/next/dist/worker.js": `require("./start")`,
  "modules/next/dist/folder/index.js": `import("../lazy")`,
  "modules/next/dist/lazy.js": "",
  "modules/next/dist/compiled/runtime.js": `require("next/dist/storage.external.js")`,
  "modules/next/dist/storage.external.js": "",
  "modules/next/dist/server/route-modules/pages/vendored/contexts/router.js": "",
  "modules/next/dist/data.json": "{}",
};
const unused = {
  "modules/next/dist/orphan.js": `require("./child"); require("./lazy")`,
  "modules/next/dist/child.js": `require("./orphan")`,
};

test("only the modules of Next that the server cannot reach are removed", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "next-"));
  const at = (path: string) => join(folder.path, path);
  const files = { ...used, ...unused };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  }
  pruneNext(at("modules"), at("site"));
  expect(Object.keys(files).filter((path) => !existsSync(at(path)))).toEqual(Object.keys(unused));
});
