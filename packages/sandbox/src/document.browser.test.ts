/** How the sandbox document treats other pages, and how the page treats any document that answers, in a real browser. */
import type { Frame, Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";

/** A document that answers the page's first message correctly, and the request for a run with `answer`. */
const hostile = (answer: string) => `<!doctype html><script>
  addEventListener("message", ({ ports: [port] }) => {
    port.onmessage = () => ${answer};
    port.postMessage({ type: "ready" });
  });
</script>`;

const output = (shown: string) => `{ type: "output", output: ${shown} }`;

const invalidAnswers: [path: string, answer: string][] = [
  ["/nothing", "port.postMessage(undefined)"],
  ["/html", `port.postMessage(${output(`{ kind: "html", text: "<img onerror=alert(1)>" }`)})`],
  [
    "/date",
    `port.postMessage(${output(`{ kind: "shown", caption: null, shown: { type: "t", data: new Date() } }`)})`,
  ],
  [
    "/sparse",
    `port.postMessage(${output(`{ kind: "shown", caption: null, shown: { type: "t", data: Array(4e9) } }`)})`,
  ],
  ["/cycle", `{ const data = {}; data.self = data; port.postMessage(data) }`],
  ["/huge", `port.postMessage(${output(`{ kind: "value", text: "x".repeat(8e6) }`)})`],
  ["/flood", `{ for (let i = 0; i < 3000; i++) port.postMessage(${output(`{ kind: "value", text: "" }`)}) }`],
];

let stage: Stage;
let plain: Page;
beforeAll(async () => {
  const documents = Object.fromEntries(invalidAnswers.map(([path, answer]) => [path, hostile(answer)]));
  stage = await setStage("../test/raw-worker.ts", documents);
  plain = await openCounting("/plain");
});
afterAll(() => stage.close());

/** Opens a page that counts the workers started in each of its frames. */
const openCounting = (path: string): Promise<Page> =>
  stage.open(path, () => {
    const original = Worker;
    globalThis.workers = 0;
    globalThis.Worker = class extends original {
      constructor(url: string | URL) {
        super(url);
        globalThis.workers += 1;
      }
    };
  });

/** The shared page, without the frames of earlier tests. */
async function openPlain(): Promise<Page> {
  await plain.evaluate(() => document.querySelectorAll("iframe").forEach((frame) => frame.remove()));
  return plain;
}

/** Adds a frame with the sandbox document to a page. `sandbox` is the value of the attribute. */
const frameIn = async (page: Page, sandbox: string | null): Promise<Frame> => {
  await page.evaluate((sandbox) => {
    const frame = document.createElement("iframe");
    if (sandbox !== null) frame.setAttribute("sandbox", sandbox);
    frame.src = "/sandbox/index.html";
    document.body.append(frame);
    return new Promise((resolve) => (frame.onload = resolve));
  }, sandbox);
  const frame = page.frames().at(-1);
  if (frame === undefined) throw new Error("The page has no frame.");
  return frame;
};

/**
 * Lets `speaker` offer a port to the page's first frame, or to the page itself. Returns the number of workers in
 * `document` then.
 */
async function workersAfterHello(
  document: Page | Frame,
  speaker: Page | Frame,
  hello = "lightcone:connect",
): Promise<number> {
  const heard = document.evaluate(async () => {
    await new Promise((resolve) => addEventListener("message", resolve, { once: true }));
    return globalThis.workers;
  });
  await document.evaluate(() => 0); // evaluations run in order, so the listener exists now
  await speaker.evaluate((hello) => {
    const target = parent.frames[0] ?? window;
    target.postMessage(hello, "*", [new MessageChannel().port2]);
  }, hello);
  return heard;
}

describe("DOC-1 the document", () => {
  test("works in a frame with an opaque origin", async () => {
    const page = await openPlain();
    const frame = await frameIn(page, "allow-scripts");
    expect(await workersAfterHello(frame, page)).toBe(1);
  });

  test("does nothing at the top level, and says so", { tags: "deep" }, async () => {
    const page = await openCounting("/sandbox/index.html");
    expect(await workersAfterHello(page, page)).toBe(0);
    expect(await page.innerText("p")).toContain("By itself it does nothing.");
  });

  test("also does nothing at the top level with an opaque origin", { tags: "deep" }, async () => {
    const page = await openCounting("/sandbox/alone.html");
    expect(await page.evaluate(() => self.origin)).toBe("null");
    expect(await workersAfterHello(page, page)).toBe(0);
  });

  test.each([
    ["no sandbox at all", null],
    ["the site's own origin", "allow-scripts allow-same-origin"],
  ])("does nothing in a frame with %s", { tags: "deep" }, async (_, sandbox) => {
    const page = await openPlain();
    const frame = await frameIn(page, sandbox);
    expect(await workersAfterHello(frame, page)).toBe(0);
  });
});

describe("DOC-2 the document accepts one port, from its parent", () => {
  test("it refuses a second port, and the first one still works", async () => {
    const page = await openPlain();
    await frameIn(page, "allow-scripts");
    const heard = await page.evaluate(async () => {
      const heard: string[] = [];
      const connect = (name: string) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => heard.push(`${name}: ${data.type}`);
        window.frames[0]?.postMessage("lightcone:connect", "*", [port2]);
        return port1;
      };
      const first = connect("first");
      const second = connect("second");
      for (const port of [second, first])
        port.postMessage({
          type: "run",
          entryPoints: [],
          stays: false,
          request: { chain: [{ id: "a", source: "return 1" }], seed: 1, budget: 1 },
        });
      const isDone = (data: { type: string }) => data.type === "done";
      await new Promise<void>((resolve) =>
        first.addEventListener("message", ({ data }) => isDone(data) && resolve()),
      );
      return heard;
    });
    expect(heard).toEqual(["first: ready", "first: output", "first: done"]);
  });

  test("it refuses a port from another frame", async () => {
    const page = await openPlain();
    const frame = await frameIn(page, "allow-scripts");
    const sibling = await frameIn(page, "allow-scripts");
    expect(await workersAfterHello(frame, sibling)).toBe(0);
    expect(await workersAfterHello(frame, page)).toBe(1);
  });

  test("it refuses a port with any other message", async () => {
    const page = await openPlain();
    const frame = await frameIn(page, "allow-scripts");
    expect(await workersAfterHello(frame, page, "connect")).toBe(0);
    expect(await workersAfterHello(frame, page)).toBe(1);
  });
});

describe("MSG-2 the page handles a document that sends invalid messages", () => {
  let page: Page;
  const complaints: string[] = [];
  beforeAll(async () => {
    page = await stage.open();
    page.on("pageerror", (error) => complaints.push(error.message));
  });

  test.each(invalidAnswers)("%s", { tags: "deep" }, async (path) => {
    const errors = await page.evaluate(async (url) => {
      const sandbox = createSandbox({ url });
      const request = { chain: [{ id: "cell", source: "return 1" }], seed: 1, budget: 1 };
      return [(await sandbox.run(request)).error, (await sandbox.run(request)).error];
    }, path);
    const error = { kind: "crashed", message: expect.stringContaining("an invalid message") };
    expect(errors).toMatchObject([error, error]);
    expect(await page.evaluate(() => document.querySelectorAll("iframe").length)).toBe(0);
    expect(complaints).toEqual([]);
  });
});

declare global {
  var workers: number;
}
