import { join } from "node:path";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";

const cwd = join(import.meta.dirname, "../../test/fixtures/claimed");

async function reproduce(...args: readonly string[]) {
  const { status, printed } = await courseIn(cwd, ["reproduce", ...args]);
  return { status, printed: printed.join("\n").trimEnd() };
}

test("prints published figures beside ours, and fails if one does not hold", async () => {
  const { status, printed } = await reproduce();
  expect(status).toBe(1);
  expect(printed).toMatchInlineSnapshot(`
    "coin.heads  So many of the throws are heads.
      Jakob Bernoulli, Ars Conjectandi, Basel, 1713; G1
      at       figure  published  ours  tolerance  verdict  seeds
      sides 2  share   0.5        0.5   ±0.01      holds    100 throws
      sides 4  share   0.25       0.25  ±0.01      holds    100 throws

    coin.edge  Some throws end on the edge; nobody knows how this came to be printed.
      Jakob Bernoulli, Ars Conjectandi, Basel, 1713; G0
      at  figure  published  ours  tolerance  verdict                      seeds
          edges   7          0     ±0         does not reproduce, as said  100 throws

    die.sum  The spots of a die come to this.
      Blaise Pascal, Letters, Paris, 1654; G0
      at  figure  published  ours  tolerance  verdict  seeds
          spots   22         21    ±0         fails    by adding

    3 claims, 4 figures: 1 not as claimed, in die.sum."
  `);
});

test("computes a model for any parameters", { tags: "deep" }, async () => {
  const { status, printed } = await reproduce("coin", "--sides", "5");
  expect(status).toBe(0);
  expect(printed).toMatchInlineSnapshot(`
    "coin.heads  So many of the throws are heads.
      Jakob Bernoulli, Ars Conjectandi, Basel, 1713; G1
      at       figure  published  ours  tolerance  verdict            seeds
      sides 5  share              0.2              nothing published  100 throws
      sides 5  metal              4                nothing published  100 throws

    coin.edge  Some throws end on the edge; nobody knows how this came to be printed.
      Jakob Bernoulli, Ars Conjectandi, Basel, 1713; G0
      at       figure  published  ours  tolerance  verdict            seeds
      sides 5  edges              0                nothing published  100 throws

    2 claims, 3 figures: nothing was published for these parameters, so nothing was compared."
  `);
});

test("finds the published figures for published parameters", { tags: "deep" }, async () => {
  const { printed } = await reproduce("coin.heads", "--sides", "4", "--trials", "7");
  expect(printed).toContain(
    "sides 4, trials 7  share   0.25       0.25  ±0.01      holds              7 throws",
  );
});

test("judges the published figures again with more effort", { tags: "deep" }, async () => {
  const { status, printed } = await reproduce("coin.heads", "--trials", "9");
  expect(status).toBe(0);
  expect(printed).toMatch(/sides 2 .*9 throws\n.*sides 4 .*9 throws/);
});

test("prints JSON for programs", { tags: "deep" }, async () => {
  const { status, printed } = await reproduce("die", "--json");
  expect(status).toBe(1);
  expect(JSON.parse(printed)).toEqual([
    {
      claim: "die.sum",
      at: {},
      figure: "spots",
      published: 22,
      ours: 21,
      allowed: 0,
      verdict: "fails",
      seeds: "by adding",
    },
  ]);
});

test("rejects unknown claims and wrong parameters", async () => {
  expect(await reproduce("dye")).toMatchObject({
    status: 2,
    printed: expect.stringContaining("Did you mean `die`?"),
  });
  expect(await reproduce("coin", "--metal", "lead")).toEqual({
    status: 2,
    printed: "There are no coins of lead.",
  });
});
