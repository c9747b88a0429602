import {
  crash,
  crashStop,
  defineProtocol,
  effects,
  type Execution,
  executionOf,
  fromJsonLines,
  readExecution,
  simulate,
  type StateView,
  synchronous,
  systemModel,
  toJsonLines,
} from "@lightcone/simulation";
import { packExecution } from "@lightcone/simulation/parts";
import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { renderHtml } from "../markup/render-html.ts";
import { layOut } from "../space-time/layout.ts";
import { spaceTime } from "../../test/space-time.ts";
import { figureTable, shownFigure } from "./shown-figure.ts";
import { statePicture } from "./state-picture.ts";
import { placeTree } from "./tree-layout.ts";

const { broadcast } = effects<{ type: "Append" }>();
const copying = defineProtocol<{ log: string[]; copies: number }, { type: "Append" }>({
  name: "copying",
  init: ({ self, peers }) => [
    { log: [], copies: 0 },
    ...broadcast(self === "A" ? peers : [], { type: "Append" }),
  ],
  onMessage: { Append: () => [{ log: ["x"], copies: 1 }] },
  onTimer: {},
});
const model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) });
const run = simulate(copying, { nodes: 3, model, faults: [crash("A", { atMs: 30 })], until: { timeMs: 50 } });
const view = ({ log }: { log: string[] }) => ({ role: "backup", term: log.length, log: { entries: log } });
const wide = { orientation: "horizontal", width: 720 } as const;

function state(execution: Execution, event: number | null = null): string {
  const picture = statePicture(layOut(execution, wide), event);
  return picture === null ? "" : renderHtml(picture);
}
const dataOf = (...views: StateView[]) => ({ rows: views.map((one, i) => ({ name: "ABC"[i], view: one })) });
const figure = (...views: StateView[]) => renderHtml(shownFigure(dataOf(...views))!);

describe("a view", () => {
  const execution = executionOf(run.drawn({ view }));

  it("is called only for a picture, and changes no fingerprint", () => {
    const watched = vi.fn(view);
    const own = executionOf(simulate({ ...copying, view: watched }, { nodes: 3, model }));
    expect(own.fingerprint).toBe(simulate(copying, { nodes: 3, model }).fingerprint);
    expect(watched).not.toHaveBeenCalled();
    expect(own.appearance?.views?.parts).toHaveLength(5);
  });

  it("survives packing and export, and a damaged one is refused", () => {
    expect(readExecution(packExecution(execution))?.appearance).toEqual(execution.appearance);
    expect(fromJsonLines(toJsonLines(execution)).appearance).toEqual(execution.appearance);
    expect(
      readExecution({ ...execution, appearance: { views: { parts: [], changes: [[0, 0]] } } }),
    ).toBeNull();
  });

  it("appears at the end, at the violation, or when the author says", () => {
    expect(state(execution)).toMatch(/State at the end.*crashed/s);
    expect(state({ ...execution, violations: [{ property: "p", event: 3 }] })).toMatch(
      /violation.*lc-is-new/s,
    );
    expect(state(executionOf(run.drawn({ view, stateAtMs: 0 })))).not.toContain("term 1");
    expect(state(executionOf(run.drawn({ view, stateAtMs: null })))).toBe("");
  });

  it("has no heading if it has nothing to show", () => {
    const calm = simulate(copying, { nodes: 3, model });
    expect(state(executionOf(calm.drawn({ view: () => ({ role: null }) })))).toBe("");
  });

  it("puts roles along the lines", () => {
    expect(
      spaceTime(execution, wide).roles.filter(({ roleLabel }) => roleLabel.text === "backup, term 1"),
    ).toHaveLength(2);
  });

  it("has a default, with changes marked", () => {
    expect(state(executionOf(run), 3)).toMatch(/<del>0<\/del> <ins>1<\/ins>.*lc-slots/s);
    expect(state(executionOf(run), 0)).toContain("not started");
  });

  it.each([
    [() => JSON.parse("{"), "state of A at 0 ms. It throws SyntaxError"],
    [() => undefined, "view(state) is missing"],
    [() => ({ log: { entries: [], commited: 1 } }), 'did you mean "committed"?'],
    [() => ({ share: NaN }), "view(state).share is NaN"],
    [() => ({ ring: { ring: [{ at: 7, owner: "A" }] } }), "set size"],
  ])("explains mistake %#, and gives way to the default", (wrong, words) => {
    const broken = executionOf(run.drawn({ view: wrong }));
    expect(broken.appearance?.mistakes?.[0]).toContain(words);
    expect(state(broken, 3)).toMatch(/lc-view-mistake.*copies/s);
  });
});

it("labels the messages that an author names, in the author's words", () => {
  const execution = executionOf(run.drawn({ label: () => "copy(x)", mustLabel: [({ to }) => to === "C"] }));
  expect(execution.appearance?.mustLabel).toEqual([1]);
  expect(spaceTime(execution, wide).labels).toContainEqual(
    expect.objectContaining({ envelope: 1, text: "copy(x)" }),
  );
});

it("opens the band of a partition only for links that it does not cut", () => {
  const openings = (to: number[]) =>
    spaceTime({ ...executionOf(run), cuts: [{ from: [0], to, both: true, since: 0, until: null }] }, wide)
      .cuts[0]!.openings;
  expect(openings([1]).match(/M/g)).toHaveLength(1);
  expect(openings([1, 2])).toBe("");
});

describe("figures", () => {
  it("find one conflict in long logs, and stay small", () => {
    const entries = Array.from({ length: 5_000 }, (_, i) => i);
    const html = figure({ log: { entries, committed: 99 } }, { log: { entries: entries.with(41, -1) } });
    expect(html).toContain("A has committed entry 42, but B has a different one.");
    expect(html.length).toBeLessThan(15_000);
  });

  const tree = [{ id: 0 }, { id: 1, parent: 0 }, { id: 2, parent: 0 }];
  it.each([
    [{ entries: [1, 2] }, { entries: [2, 3], first: 2 }, { entries: [2] }],
    [{ decided: 0 }, { decided: null }, { decided: 1 }],
    [{ versions: [{ key: "x", value: 1 }] }, { versions: [] }, { versions: [{ key: "x", value: 2 }] }],
    [
      { tree, head: 1 },
      { tree, head: 0 },
      { tree, head: 2 },
    ],
  ])("mark a disagreement with %j, but not a node that knows less", (part, compatible, different) => {
    expect(figure({ part }, { part: compatible })).not.toContain("lc-differs");
    expect(figure({ part }, { part: different })).toContain("lc-differs");
  });

  it("give a key to the next token on the ring", () => {
    const ring = [
      { at: 0.25, owner: "P" },
      { at: 0.5, owner: "Q" },
    ];
    expect(figure({ ring: { ring, keys: [{ at: 0.9, text: "k" }] } })).toMatch(/k belongs to P.*75%.*25%/s);
  });

  it("keep text as text, and draw empty parts", () => {
    const html = figure({
      "<i>": { queue: ["<i>"] },
      a: { tree: [] },
      b: { ring: [] },
      c: { interval: [1, 1] },
      d: { entries: [] },
    });
    expect(html).not.toMatch(/<i>|NaN|Infinity|undefined/);
  });

  it("become a table in exported files", () => {
    expect(figureTable(dataOf({ lease: { interval: [1, 2] } }))?.rows).toEqual([
      ["A lease", "interval: (1, 2)"],
    ]);
  });

  it("give every item of a tree its own place", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(), { maxLength: 30 }), (parents) => {
        const items = parents.map((parent, i) => ({ id: `${i}`, parent: `${parent % i}`, matters: false }));
        expect(new Set(placeTree(items, 30).map(({ level, lane }) => `${level} ${lane}`)).size).toBe(
          items.length,
        );
      }),
    );
  });
});
