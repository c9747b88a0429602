import { setImmediate as nextTurn } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { expect, onTestFinished, test, vi } from "vitest";

const home = "https://course.example/";

const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL("download.ts", import.meta.url))],
  bundle: true,
  write: false,
  globalName: "bundle",
});

const bytes = (text) => new TextEncoder().encode(text);

/** A response that sends half of its file. `goOn` gets the rest of the stream. */
const begun = (signal, goOn = () => {}) =>
  new Response(
    new ReadableStream({
      start(stream) {
        stream.enqueue(bytes("co"));
        signal.addEventListener("abort", () => stream.error(signal.reason));
        goOn(stream);
      },
    }),
  );

const faults = {
  "is refused": () => Promise.reject(new TypeError("Failed to fetch")),
  "gets status 503": () => new Response("", { status: 503 }),
  "breaks off": (signal) => begun(signal, (stream) => setTimeout(() => stream.error(new TypeError("Cut")))),
  "ends early without an error": () => new Response("co", { headers: { "Content-Length": "4" } }),
  "gets no answer": (signal) => new Promise((_, reject) => signal.addEventListener("abort", reject)),
  "hangs halfway": begun,
};

/** A worker with an empty cache. Its host gives the `first` answers, and sends `slow.js` only when the test says so. */
function openWorker(...first) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => vi.useRealTimers());
  const requested = [];
  const written = [];
  let send;
  const slow = new Promise((resolve) => (send = resolve));
  async function fetch(url, { signal }) {
    requested.push(url.slice(home.length));
    return (
      first.shift()?.(signal) ?? new Response("code", { status: url.endsWith("slow.js") ? await slow : 200 })
    );
  }
  const put = async (_, response) => written.push(await response.text());
  const caches = { open: async () => ({ keys: async () => [], put }) };
  const builtIns = { AbortController, Headers, Response, URL, setTimeout, clearTimeout };
  const globals = { registration: { scope: home }, fetch, caches, ...builtIns };
  return { ...runInNewContext(`${outputFiles[0].text}; bundle`, globals), requested, written, send };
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

test.each(Object.entries(faults))(
  "a download that %s is repeated, and only the whole file is stored",
  async (_, fault) => {
    const { storeAll, written } = openWorker(...Array(7).fill(fault));
    const store = async () => (await Promise.all([storeAll(["a.js"]), vi.runAllTimersAsync()]))[0];
    expect(await store()).toBe(false);
    expect(written).toEqual([]);
    expect(await store()).toBe(true);
    expect(written).toEqual(["code"]);
  },
);

test("a range of a file is not stored", async () => {
  const { storeAll, written } = openWorker(() => new Response("co", { status: 206 }));
  expect(await storeAll(["a.js"])).toBe(false);
  expect(written).toEqual([]);
});

test.each(["gets no answer", "hangs halfway"])(
  "a page's second request replaces a download that %s",
  async (fault) => {
    const { downloadForPage, requested, written } = openWorker(faults[fault]);
    const first = downloadForPage("a.js");
    await nextTurn();
    const second = downloadForPage("a.js");
    await vi.advanceTimersByTimeAsync(2_000);
    expect(requested).toEqual(["a.js", "a.js"]);
    for (const answer of [first, second]) expect(await (await answer).text()).toBe("code");
    expect(written).toEqual(["code"]);
  },
);

test("a slow download goes on while bytes arrive, however often a page asks", async () => {
  let rest;
  const { downloadForPage, requested } = openWorker((signal) => begun(signal, (stream) => (rest = stream)));
  const answers = [];
  for (let second = 0; second < 60; second++) {
    answers.push(downloadForPage("a.js"));
    await vi.advanceTimersByTimeAsync(1_000);
    rest.enqueue(bytes("o"));
  }
  rest.close();
  expect(await (await answers[0]).text()).toHaveLength(62);
  expect(requested).toEqual(["a.js"]);
});

test("a host that needs five seconds for an answer gets them, however often a page asks", async () => {
  const late = (signal) =>
    new Promise((resolve, reject) => {
      setTimeout(resolve, 5_000, new Response("late"));
      signal.addEventListener("abort", reject);
    });
  const { downloadForPage } = openWorker(...Array(4).fill(late));
  const answers = [];
  for (let second = 0; second < 15; second++) {
    answers.push(downloadForPage("a.js"));
    await vi.advanceTimersByTimeAsync(1_000);
  }
  expect(await (await answers[0]).text()).toBe("late");
});
