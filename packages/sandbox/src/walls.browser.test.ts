/**
 * What a cell's code can reach in a real browser. The worker of these tests keeps all globals, so only the document's
 * policy and its opaque origin protect the page. The same code succeeds in a worker of the site's own origin, which
 * shows that the attempts are real.
 */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";
import { requestAttempts, storageAttempts } from "../test/wall-attempts.ts";

let stage: Stage;
let page: Page;
let controlled: Page;
let unsandboxed: Page;
beforeAll(async () => {
  stage = await setStage("../test/raw-worker.ts");
  page = await stage.open();
  controlled = await stage.openControlled("/with-header.js");
  unsandboxed = await stage.open("/plain");
});
afterAll(() => stage.close());
beforeEach(() => void stage.seen());

/**
 * Runs code in the sandbox as the only cell. It can use CANARY and SITE, the addresses of the two servers. The result must
 * be the same if a service worker serves the document.
 */
async function inSandbox(snippet: string): Promise<string> {
  const [direct, served] = await Promise.all([runIn(page, snippet), runIn(controlled, snippet)]);
  expect(served).toBe(direct);
  return direct;
}

const runIn = (page: Page, snippet: string): Promise<string> =>
  page.evaluate(async (source) => {
    const { outputs } = await globalThis.sandbox.run({ chain: [{ id: "cell", source }], seed: 1, budget: 1 });
    return outputs.map((output) => (output.kind === "value" ? output.text : output.kind)).join();
  }, addresses() + snippet);

/** Runs code in a worker of the site's own origin, without any policy or sandbox. */
const unguarded = (snippet: string): Promise<string> =>
  unsandboxed.evaluate((source) => {
    const answer = `(value) => postMessage("got " + value), (error) => postMessage("failed: " + error)`;
    const code = `(async () => { ${source} })().then(${answer})`;
    const worker = new Worker(URL.createObjectURL(new Blob([code])));
    return new Promise<string>((resolve) => {
      worker.onmessage = ({ data }) => {
        worker.terminate();
        resolve(data);
      };
    });
  }, addresses() + snippet);

const addresses = () => `const CANARY = "${stage.canary}", SITE = "${stage.site}"; `;

describe("WALL-1 a cell can send no request", () => {
  test.each(requestAttempts)("%s", async (_, snippet) => {
    expect(await inSandbox(snippet)).toMatch(/^failed/);
    expect(stage.seen()).toEqual([]);
    await unguarded(snippet);
    expect(stage.seen()).toHaveLength(1);
  });
});

describe("WALL-2 a cell can read and store nothing", () => {
  test.each(storageAttempts)("%s", async (_, snippet) => {
    expect(await inSandbox(snippet)).toMatch(/^failed/);
    expect(await unguarded(snippet)).toMatch(/^got/);
  });

  const absent = ["document", "localStorage", "sessionStorage", "cookieStore", "SharedWorker"];
  test.each(absent)("%s does not exist", async (name) => {
    expect(await inSandbox(`return typeof ${name}`)).toBe("got undefined");
  });
});

describe("WALL-3 a cell cannot reach the page", () => {
  test.each(["window", "parent", "top", "opener", "open", "frames"])("%s does not exist", async (name) => {
    expect(await inSandbox(`return typeof ${name}`)).toBe("got undefined");
  });

  test("the origin is opaque", async () => expect(await inSandbox("return self.origin")).toBe("got null"));

  test("setting the location has no effect", async () => {
    await inSandbox(`try { location = CANARY; } catch {} try { location.href = CANARY; } catch {}`);
    expect(page.url()).toBe(`${stage.site}/`);
    expect(stage.seen()).toEqual([]);
  });

  test("a message outside the port does not reach the page", async () => {
    const forged = `{ type: "output", output: { kind: "value", text: "forged" } }`;
    expect(await inSandbox(`postMessage(${forged}); return "true"`)).toBe("got true");
  });

  // No cell runs on the frame's own thread. If one ever did, these limits would still apply.
  test.each([
    ["parent.document", "parent.document.title"],
    ["navigating the page", "top.location.href = CANARY"],
    ["opening a window", "if (window.open(CANARY) === null) throw new Error('no window')"],
    ["cookies", "document.cookie"],
    ["local storage", "localStorage.length"],
    ["an image", "const image = new Image(); image.src = CANARY; image.decode()"],
  ])("even the frame's own thread cannot use: %s", async (_, code) => {
    for (const each of [page, controlled]) {
      const outcome = each.frames()[1]?.evaluate(`const CANARY = "${stage.canary}"; ${code}`);
      await expect(outcome).rejects.toThrow();
      expect(each.url()).toBe(`${stage.site}/`);
      expect(each.context().pages()).toEqual([each]);
    }
    expect(stage.seen()).toEqual([]);
  });
});
