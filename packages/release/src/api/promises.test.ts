import { expect, test } from "vitest";
import { brokenPromises } from "./promises.mjs";

const released = `The header.

# lightcone/protocols/ring

export type protocols/ring.Options = {
    readonly size: number;
    readonly timing?: Timing;
    readonly events: readonly Event[];
    readonly shared: old-parts.Shared;
};
export class protocols/ring.Ring {
    size: number;
}
export function protocols/ring.elect(input: {
    seed: number;
}): {
    leader: string;
};
export const protocols/ring.most: number;
export const protocols/ring.promise: PromiseConstructor;
type protocols/ring.Event = {
    readonly kind: "start";
} | {
    readonly kind: "stop";
    readonly reason: string;
};
type protocols/ring.Timing = {
    delayMs: number;
};

# lightcone/old-parts (only for compatibility)

export type old-parts.Page = {
    readonly title: string;
};
export old-parts.Ring = protocols/ring.Ring;
export type old-parts.Shared = {
    readonly id: string;
};
`;

function problemsAfter(...edits: [string | RegExp, string][]) {
  const report = edits.reduce((text, [from, to]) => text.replace(from, to), released);
  expect(report).not.toBe(released);
  return brokenPromises(released, report);
}

test("the gate names each export, value and field that is gone", () => {
  expect(
    problemsAfter(
      ["export const protocols/ring.most: number;", ""],
      ["export old-parts.Ring", "export (only as a type) old-parts.Ring"],
      ["delayMs: number;", ""],
      ["readonly reason: string;", ""],
      ["leader: string;", ""],
    ),
  ).toEqual([
    "protocols/ring.most was released, but it is gone. Put it back. If you renamed it, export it `as` its released name.",
    "old-parts.Ring was released as a value, but now it is only a type. Export the value.",
    "protocols/ring.Options.timing.delayMs was released, but it is gone. Put it back.",
    "protocols/ring.elect().leader was released, but it is gone. Put it back.",
    "protocols/ring.Options.events[].reason was released, but it is gone. Put it back.",
  ]);
});

test("the gate refuses a required member in an object that programs make", () => {
  expect(problemsAfter(["timing?:", "timing:"], ["seed: number;", "seed: number; retry(): void;"])).toEqual([
    "protocols/ring.Options.timing is required, but released programs leave it out. Make it optional.",
    "protocols/ring.elect(input).retry is required, but released programs leave it out. Make it optional.",
  ]);
});

test("the entry points for older programs get no new names or fields", () => {
  expect(
    problemsAfter([
      "readonly title: string;\n};",
      "readonly title: string; readonly footer?: string;\n};\nexport const old-parts.fresh: number;",
    ]),
  ).toEqual([
    expect.stringMatching(/^old-parts\.fresh is new .* frozen/),
    expect.stringMatching(/^old-parts\.Page\.footer is new.*@internal/),
  ]);
});

test("the gate allows optional fields, larger results and classes, new alternatives, and renamed types", () => {
  expect(
    problemsAfter(
      ["readonly id: string;", "readonly id: string; readonly name?: string;"],
      ["leader: string;", "leader: string; term: number;"],
      ["    size: number;", "    size: number; close(): void;"],
      [
        "Event = {",
        'Event = { readonly kind: "pause"; readonly reason: string; readonly forMs: number } | {',
      ],
      [/Timing/g, "Delays"],
      ["export const", "export const protocols/ring.fewest: number;\nexport const"],
    ),
  ).toEqual([]);
});
