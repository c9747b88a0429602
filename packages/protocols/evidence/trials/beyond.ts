/** Trials that go one step beyond what a protocol supports. Such a run may fail, but then it must name the missing assumption. */
import { amnesic, lieAboutSync, omission, skew, torn } from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import type { Declaration, Hardship } from "./declaration.ts";
import { draws } from "./draws.ts";
import { settingFor } from "./setting.ts";
import { type Trial, trial } from "./trial.ts";

export type AnyDeclaration = Declaration<unknown, unknown, Tagged, string>;
type AnyTrial = Trial<unknown, Tagged, string>;
type Draw = (declaration: AnyDeclaration, seed: number) => AnyTrial;

const withModel =
  (change: NonNullable<AnyDeclaration["model"]>): Draw =>
  (declaration, seed) =>
    trial(
      { ...declaration, model: (...given) => ({ ...declaration.model?.(...given), ...change(...given) }) },
      seed,
    );

const withFaults =
  (more: (node: string, calmAtMs: number, place: number) => ReturnType<typeof skew>): Draw =>
  (declaration, seed) => {
    const drawn = trial(declaration, seed);
    const { nodes, faults = [] } = drawn.options;
    const added = (nodes as readonly string[]).map((node, place) => more(node, drawn.calmAtMs, place));
    return { ...drawn, options: { ...drawn.options, faults: [...faults, ...added] } };
  };

/** The steps that apply to every protocol. */
const common: Readonly<Record<string, Draw>> = {
  "options for another model"(declaration, seed) {
    const options: AnyDeclaration["options"] = (chance, { nodes }) => {
      const other = settingFor({ ...declaration, sizes: [nodes.length] }, draws(seed, "another setting"));
      const model = { ...other.model, ...declaration.model?.(draws(seed, "another model"), other) };
      return declaration.options(chance, { ...other, model });
    };
    return trial({ ...declaration, options }, seed);
  },
  "any number of crashes": ({ spares: _, ...declaration }, seed) =>
    trial({ ...declaration, mayBeDown: (nodes) => nodes }, seed),
  omissions: withModel((_, { model: { failures } }) => ({
    failures: omission({ f: "f" in failures ? failures.f : 1 }),
  })),
  amnesia: withModel(() => ({ storage: amnesic })),
  "torn writes": withModel(() => ({ storage: torn({ write: { betweenMs: [0.1, 0.5] } }) })),
  "disks that lie": withFaults((node) => lieAboutSync(node, { atMs: 0, outsideModel: true })),
  "clocks beyond their bounds": withFaults((node, calmAtMs, place) =>
    skew(node, { atMs: calmAtMs / 2, byMs: place % 2 === 0 ? 5_000 : -5_000, outsideModel: true }),
  ),
};

/** The ways to go beyond a declaration, by name: each of its exclusions, and the common ones. */
export function stepsBeyond(
  declaration: AnyDeclaration,
): readonly (readonly [string, (seed: number) => AnyTrial])[] {
  const lifted = (Object.keys(declaration.excludes) as Hardship[]).map((hardship): [string, Draw] => {
    const { [hardship]: _, ...excludes } = declaration.excludes;
    return [hardship, (_, seed) => trial({ ...declaration, excludes }, seed)];
  });
  return [...lifted, ...Object.entries(common)].map(([name, draw]) => [
    name,
    (seed) => draw(declaration, seed),
  ]);
}
