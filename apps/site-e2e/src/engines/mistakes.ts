/** Mistakes in cells, and the place that the page must name in every engine. */
import type { Tab } from "./tab.ts";

export type Mistake = {
  /** The code of the cell that runs. */
  readonly source: string;
  /** The beginning of the message. */
  readonly place: string;
};

/** The cell that runs, and an earlier cell with functions for it. */
const running = "after-gst";
const earlier = "timeouts";

const earlierSource = `import { synchronous } from "lightcone/simulation";
const leaderOf = (state) => {
  return state.leader.name;
};
const timingOf = (deltaMs) =>
  synchronous({ deltaMs });
const errorFor = (text) => new Error(text);`;

const here = (line: number, source: string): Mistake => ({ source, place: `Line ${line}: ` });
const there = (line: number, source: string): Mistake => ({
  source,
  place: `In “Wrong suspicions in synchronous executions”, line ${line}: `,
});

/** A simulation whose timer handler has this body, on line 6. The call of `simulate` is on line 9. */
const withHandler = (body: string) => `import * as kernel from "lightcone/simulation";
const { setTimer } = kernel.effects();
const init = () => [{ count: 0 }, setTimer("tick", { afterMs: 1 })];
const onTimer = {
  tick(state) {
    ${body}
  },
};
for (;;) kernel.simulate(kernel.defineProtocol({ name: "ticks", init, onTimer, onMessage: {} }), { nodes: 2, trace: false,
  model: kernel.systemModel({ timing: timingOf(50) }), until: { timeMs: 1e9 } });`;

export const mistakes = {
  "a throw": here(3, 'const votes = 1;\n\nthrow new Error("no quorum " + votes);'),
  "an unknown name": here(2, "const votes = 1;\nnobody + votes;"),
  "a syntax error": here(2, "const votes = 1;\nconst term = = 2;"),
  "a function of the cell": here(3, "const read = (x: any) => {\n\n  return x.y.z;\n};\nread({});"),
  "a constructor": here(3, "class Voter {\n  constructor(x) {\n    this.y = x.y.z;\n  }\n}\nnew Voter({});"),
  "a callback of a built-in": here(2, "[1].map((n) => {\n  return n.a.b;\n});"),
  "a built-in in a tail call": here(2, 'const read = (text) =>\n  JSON.parse(text);\nread("{");'),
  "a call in a chain of calls": here(3, "[]\n  .map((n) => n)\n  .reduce((a, b) => a + b);"),
  "a recursion without end": here(2, "const deeper = (n) => {\n  return deeper(n + 1) + 1;\n};\ndeeper(0);"),
  "a text that the cell evaluates": here(3, '1;\n\neval("null.x");'),
  "an absent global": here(2, "const start = 0;\nconst clock = performance;"),
  "a function of another cell": there(3, "const state = {};\n\n\n\nleaderOf(state);"),
  "an error that another cell creates": there(7, '1;\nthrow errorFor("late");'),
  "a wrong option for the library": here(
    3,
    'import { synchronous } from "lightcone/simulation";\n\nsynchronous({ deltaMs: "fifty" });',
  ),
  "the library in a tail call of another cell": there(6, '1;\ntimingOf("fifty");'),
  "the library after a caught error": here(
    3,
    'import { synchronous } from "lightcone/simulation";\ntry { timingOf("x"); } catch {}\nsynchronous({});',
  ),
  "a handler": here(6, withHandler("return [state.votes.length];")),
  "a handler that calls another cell": there(3, withHandler("return leaderOf(state);")),
  "a handler that changes its state": here(6, withHandler("state.count += 1; return [state];")),
  "a handler that returns nothing": here(9, withHandler("String(state);")),
  "a simulation over the budget": here(9, withHandler('return [state, setTimer("tick", { afterMs: 1 })];')),
} satisfies Record<string, Mistake>;

/** Prepares the open lesson, which must use the light editor. Returns a function that runs a mistake and gives its message. */
export async function prepareMistakes(tab: Tab): Promise<(mistake: Mistake) => Promise<string>> {
  await tab.write(earlier, earlierSource);
  return async ({ source }) => {
    await tab.enter(running, source);
    await tab.status(running).toMatch(/^(?:failed|up to date)/);
    return (await tab.texts(`#cell-${running} .lc-failure`)).join();
  };
}
