/** How the page opens the sandbox document if a service worker controls it. `walls.browser.test.ts` attacks such a frame. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";

let stage: Stage;
beforeAll(async () => void (stage = await setStage("../test/raw-worker.ts")));
afterAll(() => stage.close());

/** Runs a cell. Returns its origin, the attribute of each frame, and who answered each request for the document. */
async function runIn(page: Page) {
  const sources: string[] = [];
  page.on("response", (response) => {
    if (response.request().isNavigationRequest())
      sources.push(response.fromServiceWorker() ? "service worker" : "host");
  });
  const seen = await page.evaluate(async () => {
    const chain = [{ id: "cell", source: "return self.origin" }];
    const { outputs } = await globalThis.sandbox.run({ chain, seed: 1, budget: 1 });
    return { outputs, frames: [...document.querySelectorAll("iframe")].map(({ sandbox }) => sandbox.value) };
  });
  return { ...seen, sources };
}

const isolated = { outputs: [{ kind: "value", text: "got null" }], frames: ["allow-scripts"] };

describe("DOC-4 under a service worker", () => {
  test("the document comes from that worker, and its header makes the origin opaque", async () => {
    const page = await stage.openControlled("/with-header.js");
    expect(await runIn(page)).toEqual({ ...isolated, sources: ["service worker"] });
  });

  test("a document without the header is replaced by one from the host, in a frame with the attribute", async () => {
    const page = await stage.openControlled("/without-header.js");
    expect(await runIn(page)).toEqual({ ...isolated, sources: ["service worker", "host"] });
  });
});
