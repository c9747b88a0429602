import { describe, expect, test } from "vitest";
import { courier } from "../../../test/examples/games.ts";
import { fakeBrowser } from "../../../test/fake-browser.ts";
import { openPlay } from "../../../test/open-play.ts";
import { sceneOf, toldStory } from "./scene.ts";

async function win(page) {
  page.player.press({ kind: "button", index: 0 });
  await page.settle();
  return page;
}

async function attack(page, source, cell = "courier") {
  page.session.edit(cell, source);
  await page.settle();
  void page.player.search("attack");
  await page.settle();
  return page.play().result;
}

const originalOf = (page, cell) => page.session.store.get().cells[cell].original;
const stressesOf = (page) => toldStory(page.play()).steps.flatMap(({ stress }) => stress?.text ?? []);

test("the round begins with the editor, and drops the first round's task and hint", async () => {
  const page = await win(await openPlay("loss"));
  page.player.press({ kind: "reset" });
  await page.player.search("hint");
  expect(page.play().result.kind).toBe("hint");
  expect(stressesOf(page)).toContain("Can you keep the news from B?");
  page.session.open("courier");
  await page.settle();
  expect(page.play()).toMatchObject({ result: null, cell: { isSecondRound: true } });
  expect(stressesOf(page)).toEqual([]);
});

test("a comment is not a real try, and a real one outlasts a typo", async () => {
  const page = await openPlay("loss");
  await attack(page, `${courier(1)} // now it works`);
  expect(page.play().hasTriedRepair).toBe(false);
  await attack(page, courier(2));
  await attack(page, courier(";"));
  expect(page.play()).toMatchObject({ hasTriedRepair: true, cell: { isSecondRound: true } });
});

test("a defeat rests at its ending, and Next tells it from the start", async () => {
  const page = await win(await openPlay("loss"));
  await attack(page, courier(2));
  const { steps } = toldStory(page.play());
  expect(page.play().cursor).toMatchObject({ step: steps.length - 1, motion: null, isResting: true });
  expect(steps.at(-1).stress.text).toBe("The opponent wins.");
  page.player.press({ kind: "next" });
  expect(page.play().cursor.step).toBe(0);
});

test("of several runs, an attack tells only the one that beat the code, until the reader plays again", async () => {
  const page = await openPlay("race");
  const toldRuns = () => [...new Set(sceneOf(page.play()).story.steps.map(({ panel }) => panel))];
  await attack(page, originalOf(page, "race").replace("(delayMs)", "(delayMs + 1)"), "race");
  expect(page.play().attackedRun).toBe(1);
  expect(toldRuns()).toEqual([1]);
  page.player.press({ kind: "reset" });
  await page.settle();
  expect(page.play().attackedRun).toBeNull();
  expect(toldRuns()).toEqual([0, 1]);
});

describe("a repair", () => {
  test("defeats the reader's own attack, also after a reload", async () => {
    const browser = fakeBrowser();
    await (await win(await openPlay("loss", { browser }))).close();
    const page = await openPlay("loss", { browser });
    const { verdict } = await attack(page, courier(3));
    expect(verdict.text).toBe("The scene shows how this code handles your own attack.");
    expect(page.play().changes.turns).toMatchObject([{ name: "Lose a message" }]);
    expect(stressesOf(page)).toEqual(["Your attack no longer works."]);
    expect(page.mark()).toBe("Repaired");
  });

  test.each([null, "damaged", { run: 0, turns: [{}] }, { run: 7, turns: [] }])(
    "defeats the author's attack if the win was saved as %j",
    async (saved) => {
      const page = await openPlay("loss");
      page.session.savedWork.complete("won.loss.0", saved);
      expect((await attack(page, courier(3))).verdict.text).toContain("broke the original code");
      expect(page.verdict()).toBe("The attack no longer works.");
    },
  );

  test.each(["reader", "author"])("names the %s's moves that it has made impossible", async (owner) => {
    const page = await openPlay("loss");
    if (owner === "reader") await win(page);
    const { found, verdict } = await attack(page, courier(3).replaceAll("News", "Letter"));
    expect(found).toMatchObject({ owner, turns: [] });
    expect(verdict.text).toContain("without “Lose a message”, which is no longer possible.");
    expect(stressesOf(page)).toEqual([expect.stringContaining("without 1 of its moves")]);
  });

  test("meets the reader's winning inputs, in the run that they won", async () => {
    const page = await openPlay("race");
    for (const delayMs of [20, 10]) {
      page.session.setInput("delayMs", delayMs);
      await page.settle();
    }
    const { found } = await attack(
      page,
      originalOf(page, "race").replace("(delayMs)", "(delayMs / 10)"),
      "race",
    );
    expect(found).toMatchObject({ owner: "reader", run: 1 });
    expect(page.game().setting).toEqual({ delayMs: 20 });
    expect([page.verdict(), page.mark()]).toEqual(["Your attack no longer works.", "Repaired"]);
  });
});

test.each([
  ["goal", 2, "moves: 2", "moves: 1"],
  ["duty", 3, "=> states.B.knows", "=> true"],
])("an edit of the %s earns no praise", async (_, copies, before, after) => {
  const page = await openPlay("loss");
  page.session.edit("courier", courier(copies));
  const { verdict } = await attack(page, originalOf(page, "loss").replace(before, after), "loss");
  expect(verdict.headline).toBe("This does not count as a repair.");
  expect(page.mark()).toBeNull();
});

test.each([
  ["{ ms: 1 }", null],
  ["{ ms /* each way */ }", "Repaired"],
])("a network with %s gives the mark %s", async (latency, mark) => {
  const page = await openPlay("loss");
  page.session.edit("courier", courier(3));
  await attack(page, originalOf(page, "network").replace("{ ms }", latency), "network");
  expect(page.mark()).toBe(mark);
});

test("without checks, code that survives and does its duty earns no praise and no mark", async () => {
  const page = await win(await openPlay("unchecked"));
  const { verdict } = await attack(page, courier(3));
  expect(verdict).toMatchObject({
    headline: "The opponent found no attack.",
    text: expect.stringContaining("no checks"),
  });
  expect(verdict.tone).toBeUndefined();
  expect(page.game().wasRepaired).toBe(false);
  expect((await attack(page, courier(2))).verdict.headline).toBe("Your code lost in two moves.");
});

test("a mark that was stored for a game without checks stays visible", async () => {
  const page = await openPlay("unchecked");
  page.session.savedWork.complete("repaired.unchecked.0", { codeHash: "1234" });
  expect(page.mark()).toBe("Repaired earlier");
});

test("if the round is an exercise, only that exercise awards the mark", async () => {
  const page = await openPlay("homework");
  expect((await attack(page, courier(3))).verdict.headline).toBe("The opponent found no attack.");
  expect(page.game().wasRepaired).toBe(false);
  page.session.savedWork.complete("deliver", null);
  expect(page.game().wasRepaired).toBe(true);
});
