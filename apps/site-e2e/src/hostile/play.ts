import type { Page } from "@playwright/test";
import { expect } from "../course.ts";
import { savedEdits } from "../saved-work.ts";
import { timeLimitReached, type Hostile } from "./hostile.ts";
import { expectCode } from "../light-editor.ts";

/** The hostile cell, and a cell that the reader edits. */
const hostileId = "gst";
const otherId = "timeouts";

/**
 * Changes the time limit for a run, which the page counts in timers of one second. It is long, so that a busy machine ends no cell, unless
 * the test shortens it. This must run in the page before all other scripts.
 */
export function controlTimeLimit(): void {
  if (self.origin === "null") return; // the sandbox
  const { setTimeout } = window;
  window.setTimeout = ((callback: () => void, ms?: number, ...rest: []) =>
    setTimeout(
      callback,
      ms !== 1_000 ? ms : window.hasShortLimit ? 200 : 20_000,
      ...rest,
    )) as typeof setTimeout;
}

/** Runs in the page. It counts only until the short limit ends, because drawing all the time would keep a core busy. */
function beginShortLimit(): void {
  window.hasShortLimit = true;
  window.framesDrawn = 0;
  const draw = () => {
    window.framesDrawn! += 1;
    if (window.hasShortLimit) requestAnimationFrame(draw);
  };
  draw();
}

declare global {
  interface Window {
    framesDrawn?: number;
    hasShortLimit?: boolean;
  }
}

/** The actions and checks for a lesson with a hostile cell. Its cells open in the light editor. */
export function playOn(page: Page, canary: string) {
  const cell = (id: string) => page.locator(`#cell-${id}`);
  const editor = (id: string) => cell(id).locator(".lc-light-input");
  const run = (id: string) => editor(id).press("ControlOrMeta+Enter");
  const sourceOf = ({ source }: Hostile) => source.replaceAll("CANARY", canary);

  async function write(id: string, source: string) {
    if ((await editor(id).count()) === 0)
      await cell(id).getByRole("button", { name: "Edit", exact: true }).click();
    await editor(id).fill(source);
  }

  return {
    write,
    run,
    /** Runs the hostile cell, and edits the other one at the same time. */
    async begin(hostile: Hostile, note: string) {
      await write(hostileId, sourceOf(hostile));
      await run(hostileId);
      await write(otherId, `"${note}";`);
    },
    /** The run ends with the status in the table. */
    async ends({ status }: Hostile) {
      await expect(cell(hostileId).locator("[data-status]")).toHaveText(new RegExp(`^${status}`));
    },
    /** Runs the cell to its end, and checks that the page draws frames in the meantime. */
    async attack(hostile: Hostile, note: string) {
      const isEndless = hostile.seen === timeLimitReached;
      if (isEndless) await page.evaluate(beginShortLimit);
      await this.begin(hostile, note);
      await this.ends(hostile);
      if (!isEndless) return;
      await page.evaluate(() => void (window.hasShortLimit = false));
      // If the loop ran in the thread of the page, there would be no frames.
      expect(await page.evaluate(() => window.framesDrawn)).toBeGreaterThan(3);
    },
    /** The page shows the output or the reason in the table. */
    async explains({ seen }: Hostile) {
      await expect(cell(hostileId).locator(".lc-output")).toContainText(seen, { useInnerText: true });
    },
    /** The reader's edits are in the database and on the page. */
    async keepsWork(hostile: Hostile, note: string) {
      await expectCode(editor(otherId), `"${note}";`);
      const kept = async () => (await savedEdits(page)).map(({ source }) => source);
      await expect.poll(kept).toEqual(expect.arrayContaining([sourceOf(hostile), `"${note}";`]));
    },
    /** The next run works, and the other cell has the right output. */
    async runsAgain(note: string) {
      await run(otherId);
      await expect(cell(otherId).locator(".lc-output")).toHaveText(`"${note}"`);
    },
    /** The frame in which cells run has an opaque origin. */
    async isIsolated() {
      const [, frame] = page.frames();
      expect(await frame!.evaluate(() => self.origin)).toBe("null");
    },
    /** After a reload, both cells have their code again. */
    async survivesReload(hostile: Hostile, note: string) {
      await page.reload();
      await expect(cell(hostileId).locator(".lc-code")).toContainText(firstLine(sourceOf(hostile)));
      await expect(cell(otherId).locator(".lc-code")).toContainText(`"${note}";`);
    },
  };
}

const firstLine = (source: string) => source.trim().split("\n")[0]!.slice(0, 80);
