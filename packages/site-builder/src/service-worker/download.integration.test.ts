import { setImmediate as nextTurn } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { expect, test } from "vitest";

const home = "https://course.example/";

const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL("download.ts", import.meta.url))],
  bundle: true,
  write: false,
  globalName: "bundle",
});

/** A worker with an empty cache. Its host sends `slow.js` only when the test says so. */
function openWorker() {
  const requested = [];
  let send;
  const slow = new Promise((resolve) => (send = resolve));
  async function fetch(url) {
    requested.push(url.slice(home.length));
    return new Response("code", { status: url.endsWith("slow.js") ? await slow : 200 });
  }
  const caches = { open: async () => ({ keys: async () => [], put: async () => {} }) };
  const globals = { registration: { scope: home }, fetch, caches, Headers, Response, URL };
  return { ...runInNewContext(`${outputFiles[0].text}; bundle`, globals), requested, send };
}

test.each([
  { status: 200, answer: "fulfilled" },
  { status: 404, answer: "rejected" },
])("storing waits for a page's download, and goes on after status $status", async ({ status, answer }) => {
  const { downloadForPage, storeAll, requested, send } = openWorker();
  const ended = Promise.allSettled([downloadForPage("slow.js"), storeAll(["a.js", "b.js"])]);
  await nextTurn();
  expect(requested).toEqual(["slow.js"]);
  send(status);
  expect(await ended).toMatchObject([{ status: answer }, { value: true }]);
  expect(requested).toEqual(["slow.js", "a.js", "b.js"]);
});

test("a page gets a file that is being stored, from the same request", async () => {
  const { downloadForPage, storeAll, requested, send } = openWorker();
  const stored = storeAll(["slow.js"]);
  await nextTurn();
  const answer = downloadForPage("slow.js");
  send(200);
  expect(await (await answer).text()).toBe("code");
  expect(await stored).toBe(true);
  expect(requested).toEqual(["slow.js"]);
});
