import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { expect, test, vi } from "vitest";

const home = "https://course.example/";

const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL("answer-file.ts", import.meta.url))],
  bundle: true,
  write: false,
  globalName: "bundle",
});

const manifest = { needed: ["a.svg?1"], extras: ["search.json?1"], editor: [], onUse: [] };
const stored = {
  tab: "",
  manifest: JSON.stringify(manifest),
  "a.svg?1": "picture",
  "search.json?1": "index",
};

function match(url) {
  const body = stored[url.slice(home.length)];
  return body === undefined
    ? undefined
    : new Response(body, { headers: { "Lightcone-Manifest": "manifest" } });
}

test.each([
  ["search.json", 0, "answerData", "index"],
  ["a.svg", 1, "answerChangingFile", "picture"],
  ["not-stored.svg", 4, "answerChangingFile", ""],
])("without a connection, %s waits for %i requests", async (path, requests, answer, text) => {
  const fetch = vi.fn().mockRejectedValue(new TypeError("Failed to fetch"));
  const builtIns = { AbortController, Response, URL, setTimeout, clearTimeout };
  const globals = { registration: { scope: home }, fetch, caches: { match }, ...builtIns };
  const worker = runInNewContext(`${outputFiles[0].text}; bundle`, globals);
  const response = await worker[answer]({ request: home + path, clientId: "tab" }, path);
  expect(await response.text()).toBe(text);
  expect(fetch).toHaveBeenCalledTimes(requests);
});
