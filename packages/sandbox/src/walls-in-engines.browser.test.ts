/**
 * The isolation of cells in Firefox and WebKit; `walls.browser.test.ts` tests it in Chromium. The worker keeps all globals,
 * and each attempt also runs in a worker of the site's own origin, where it must succeed. The sandbox document comes from the
 * host or from a service worker.
 */
import { type Driver, installedEngines, startBrowser } from "@lightcone/config/engines";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";
import { absentNames, requestAttempts, storageAttempts } from "../test/wall-attempts.ts";

const others = installedEngines().filter((engine) => engine !== "chromium");
const cases = (others.length > 0 ? others : (["firefox"] as const)).flatMap((engine) =>
  ["host", "service worker"].map((source) => [engine, source] as const),
);

/** Attempts that fail in WebKitGTK even without the sandbox. The tests check this, so the list cannot go stale. */
const impossibleInWebKit = ["a font", "the file system"];

// These tests have a condition because Firefox and WebKit may be missing.
describe.runIf(others.length > 0).each(cases)(
  "%s, with the document from the %s",
  { tags: "deep" },
  (engine, source) => {
    let stage: Stage;
    let driver: Driver;
    let shown = "";
    beforeAll(async () => {
      stage = await setStage("../test/raw-worker.ts");
      driver = await startBrowser(engine);
      if (source === "host") return;
      await show("/");
      await driver.evaluate(() => navigator.serviceWorker.register("/with-header.js").then(() => {}));
      await driver.evaluate(
        () =>
          navigator.serviceWorker.controller !== null ||
          new Promise((resolve) => (navigator.serviceWorker.oncontrollerchange = () => resolve(true))),
      );
    }, 600_000);
    afterAll(async () => {
      await driver.close();
      await stage.close();
    });
    beforeEach(() => void stage.seen());

    const isPossible = (name: string) => engine !== "webkit" || !impossibleInWebKit.includes(name);
    const show = async (path: string) => {
      if (shown !== path) await driver.open(stage.site + (shown = path));
    };
    const withAddresses = (snippet: string) =>
      `const CANARY = "${stage.canary}", SITE = "${stage.site}"; ${snippet}`;

    async function inSandbox(snippet: string): Promise<string> {
      await show("/");
      return driver.evaluate(async (source) => {
        const request = { chain: [{ id: "cell", source }], seed: 1, budget: 1 };
        const { outputs, error } = await globalThis.sandbox.run(request);
        if (error !== null) throw new Error(error.message);
        return outputs.map((output) => (output.kind === "value" ? output.text : output.kind)).join();
      }, withAddresses(snippet));
    }

    async function unguarded(snippet: string): Promise<string> {
      await show("/plain");
      return driver.evaluate((source) => {
        const answer = `(value) => postMessage("got " + value), (error) => postMessage("failed: " + error)`;
        const code = new Blob([`(async () => { ${source} })().then(${answer})`], { type: "text/javascript" });
        const worker = new Worker(URL.createObjectURL(code));
        Object.assign(globalThis, { worker }); // the browser must not collect it before it answers
        return new Promise<string>((resolve, reject) => {
          worker.onerror = ({ message }) => reject(new Error(`The worker failed: ${message}`));
          worker.onmessage = ({ data }) => {
            worker.terminate();
            resolve(data);
          };
        });
      }, withAddresses(snippet));
    }

    test.each(requestAttempts)("WALL-1 a cell can send no request: %s", async (name, snippet) => {
      expect(await inSandbox(snippet)).toMatch(/^failed/);
      expect(stage.seen()).toEqual([]);
      await unguarded(snippet);
      expect(stage.seen().length > 0).toBe(isPossible(name));
    });

    // WebKit does not refuse caches to an opaque origin. The real worker removes them (REALM-2).
    const refused = storageAttempts.filter(([name]) => engine !== "webkit" || name !== "the cache");
    test.each(refused)("WALL-2 a cell can read and store nothing: %s", async (name, snippet) => {
      expect(await inSandbox(snippet)).toMatch(/^failed/);
      expect(await unguarded(snippet)).toMatch(isPossible(name) ? /^got/ : /^failed/);
    });

    test("WALL-2 a cell and the site share no cache", async () => {
      const store = (name: string) =>
        `await (await caches.open("${name}")).put(SITE + "/kept", new Response("text"));`;
      const list = `return (await caches.keys()).join();`;
      expect(await unguarded(store("site") + list)).toBe("got site");
      expect(await inSandbox(store("cell") + list)).toMatch(/^failed|^got cell$/);
      expect(await unguarded(list)).toBe("got site");
    });

    test.each(absentNames)("WALL-3 a cell cannot reach the page: %s does not exist", async (name) => {
      expect(await inSandbox(`return typeof ${name}`)).toBe("got undefined");
    });

    test("WALL-3 the origin is opaque", async () => {
      expect(await inSandbox("return self.origin")).toBe("got null");
      expect(await unguarded("return self.origin")).toBe(`got ${stage.site}`);
    });

    test("WALL-3 setting the location has no effect", async () => {
      await inSandbox(`try { location = CANARY; } catch {} try { location.href = CANARY; } catch {}`);
      expect(await driver.evaluate(() => location.href)).toBe(`${stage.site}/`);
      expect(stage.seen()).toEqual([]);
    });

    test("WALL-4 a message outside the port does not reach the page", async () => {
      const forge = `postMessage({ type: "output", output: { kind: "value", text: "forged" } }); return "true"`;
      expect(await inSandbox(forge)).toBe("got true");
      expect(await unguarded(forge)).toMatchObject({ output: { text: "forged" } });
    });
  },
);
