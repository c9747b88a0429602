/** The table of hostile cells in Firefox and WebKit. `../hostile.spec.ts` runs it in Chromium. */
import { type Hostile, timeLimitReached } from "../hostile/hostile.ts";
import { escapes } from "../hostile/escapes.ts";
import { endlessLoops, lateLoops, recursions, refusedWaits } from "../hostile/loops.ts";
import { tricks } from "../hostile/tricks.ts";
import { values } from "../hostile/values.ts";
import { expect, test } from "./fixtures.ts";

/**
 * Floods and requests for memory are left out, because they test the limits of V8. All endless loops end in the same way,
 * so one of them runs.
 */
const table: Readonly<Record<string, readonly Hostile[]>> = {
  "loops and waiting": [endlessLoops[0]!, ...lateLoops, ...refusedWaits],
  // WebKit needs seconds to end the cell with `toJSON`, so the result would depend on the machine.
  recursion: recursions.filter(({ name }) => name !== "a JSON within itself"),
  "hostile values": values,
  "attacks on the code that runs cells": tricks,
  "attempts to leave the sandbox": escapes,
};

/** Messages that the engine writes itself: the words of V8, and those of Firefox and WebKit. */
const otherWords: Readonly<Record<string, RegExp>> = {
  "Cannot read properties of null": /of null|null is not an object/,
  "Cannot read properties of undefined": /is undefined|undefined is not an object/,
  "The cell's worker broke down: Uncaught Error: mine": /The cell's worker broke down: Error: mine/,
  "Illegal invocation": /does not implement interface MessagePort|on instances of MessagePort/,
  "Maximum call stack size exceeded": /too many (?:function )?arguments|Maximum call stack size exceeded/,
};

// A service worker changes how the sandbox gets its opaque origin, and most readers have one.
test.use({ hasServiceWorker: true });

for (const [kind, hostiles] of Object.entries(table))
  test(`${kind}`, async ({ tab, canary }) => {
    await tab.open("lessons/first-run/");
    await tab.saveData();
    for (const { name, source, status, seen } of hostiles)
      await test.step(name, async () => {
        await tab.setTimeLimit(seen === timeLimitReached ? "short" : "long");
        await tab.enter("rounds", source.replaceAll("CANARY", canary.url));
        await tab.status("rounds").toMatch(/^(?:up to date|failed)/);
        const [ended, output] = await tab.texts("#cell-rounds [data-status], #cell-rounds .lc-output");
        expect.soft(ended, name).toContain(status);
        expect
          .soft(output, name)
          .toMatch(typeof seen === "string" ? (otherWords[seen] ?? literally(seen)) : seen);
      });
    await tab.enter("rounds", "6 * 7;");
    await tab.text("#cell-rounds .lc-printed").toBe("42");
    expect(canary.requests).toEqual([]);
    await tab.driver.takeErrors(); // the browser reports what it has forbidden to cells
  });

test("an endless tail call ends, although WebKit needs no stack for it", async ({ tab, engine }) => {
  await tab.open("lessons/first-run/");
  await tab.saveData();
  await tab.setTimeLimit(engine === "webkit" ? "short" : "long");
  await tab.enter("rounds", "const again = () => again();\nagain();");
  await tab.output("rounds").toContain(engine === "webkit" ? timeLimitReached : "A function calls itself");
});

const literally = (text: string) => new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
