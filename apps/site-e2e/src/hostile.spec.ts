/**
 * Hostile cells on the exported site. After each of them, the page still responds, it explains what happened, the reader's work is
 * saved, the next run works, and no request has left the page.
 */
import { deep } from "@lightcone/config/covered";
import { expect, test } from "./course.ts";
import { controlTimeLimit, playOn } from "./hostile/play.ts";
import { everyTime, table, untested } from "./hostile/table.ts";

// The page jumps between two cells all the time, and a small window is cheaper to paint.
test.use({ isLight: true, viewport: { width: 800, height: 450 } });

/** The number of cells on one page: most of the time of a test is for the page. */
const together = 12;
const chosen = Object.entries(deep(everyTime, table)).flatMap(([kind, hostiles]) =>
  hostiles.map((hostile) => ({ kind, hostile })),
);

for (let from = 0; from < chosen.length; from += together) {
  const some = chosen.slice(from, from + together);
  const kinds = [...new Set(some.map(({ kind }) => kind))].join(", ");
  const what = some.length === 1 ? some[0]!.hostile.name : `cells ${from + 1} to ${from + some.length}`;
  test(`${kinds}: ${what} @quick`, async ({ page, course, canary }) => {
    await page.addInitScript(controlTimeLimit);
    await course.open();
    const play = playOn(page, canary.url);
    for (const [place, { hostile }] of some.entries())
      await test.step(hostile.name, async () => {
        const note = `${place}: the reader's own`;
        await play.attack(hostile, note);
        await play.explains(hostile);
        await play.runsAgain(note);
        await play.keepsWork(hostile, note);
        await play.isIsolated();
        expect(canary.requests).toEqual([]);
      });
    const last = some.at(-1)!.hostile;
    await play.survivesReload(last, `${some.length - 1}: the reader's own`);
    expect(canary.requests).toEqual([]);
    course.messages.length = 0; // the browser reports what it has forbidden to cells
  });
}

test("the table has at least 100 different cells, and one for each defense of the site @quick", () => {
  const names = Object.values(table).flatMap((hostiles) => hostiles.map(({ name }) => name));
  expect(names.length).toBeGreaterThanOrEqual(100);
  expect(new Set(names).size).toBe(names.length);
  expect(untested).toEqual([]);
  expect(chosen.length).toBeGreaterThanOrEqual(10);
});
