import { isRecord } from "@lightcone/base";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { refuse } from "../values/shape.ts";
import { type Clocks, describeClocks, noClocks, perfectClocks } from "./clocks.ts";
import { describeFailures, type Failures, noFailures } from "./failures.ts";
import { describeLinks, linkRules, type Links, reliable } from "./links.ts";
import { describeStorage, durable, type Storage } from "./storage.ts";
import { describeTiming, type Timing } from "./timing.ts";
import type { Topology } from "./topology.ts";

/**
 * The assumptions under which a protocol runs. The kernel generates behavior within them and refuses faults that break
 * them.
 */
export type SystemModel = {
  readonly timing: Timing;
  readonly failures: Failures;
  readonly links: Links;
  readonly clocks: Clocks;
  readonly storage: Storage;
  /** Which nodes can send to which. Null: each node to every other. */
  readonly topology: Topology | null;
};

const parts = ["timing", "failures", "links", "clocks", "storage", "topology"];

const partsWithKinds: readonly (readonly [
  part: Exclude<keyof SystemModel, "links">,
  example: string,
  kinds: readonly string[],
])[] = [
  ["timing", "asynchronous()", ["synchronous", "asynchronous", "partiallySynchronous", "unknownBounds"]],
  [
    "failures",
    "crashStop({ f: 1 })",
    ["none", "crashStop", "crashRecovery", "omission", "authenticatedByzantine", "byzantine"],
  ],
  ["clocks", "ntp()", ["none", "perfect", "drifting", "stepping", "trueTime"]],
  ["storage", "torn()", ["durable", "torn", "amnesic"]],
  ["topology", "ring", ["complete", "ring", "line", "grid", "tree", "adjacency"]],
];

/**
 * Builds a system model. Everything that is left out is benign: no node fails, no message is lost, clocks are perfect
 * (an asynchronous system has none), and disks keep what was written.
 *
 * @example
 * const harsh = systemModel({
 *   timing: partiallySynchronous({ gstMs: 1_000, deltaMs: 20 }),
 *   failures: crashRecovery({ f: 1 }),
 *   links: lossy({ probability: 0.1 }),
 * });
 * describeModel(harsh);
 */
export function systemModel(model: Partial<SystemModel> & Pick<SystemModel, "timing">): SystemModel {
  checkedOptions("A system model", model, parts);
  if (!model.timing?.kind) {
    throw new Mistake(
      "A system model needs a timing: synchronous({ deltaMs: 50 }), asynchronous() or partiallySynchronous({ gstMs: 400, deltaMs: 50 }).",
    );
  }
  const complete = {
    timing: model.timing,
    failures: model.failures ?? noFailures,
    links: model.links ?? reliable,
    clocks: model.clocks ?? (model.timing.kind === "asynchronous" ? noClocks : perfectClocks),
    storage: model.storage ?? durable(),
    topology: model.topology ?? null,
  };
  checkModel(complete);
  return complete;
}

/** Refuses a part of the wrong kind, also in a model that was changed after `systemModel` built it. */
export function checkModel(model: SystemModel): void {
  checkedOptions("A system model", model, parts);
  for (const [part, example, kinds] of partsWithKinds) {
    const value = model[part];
    if (value && !kinds.includes(value.kind))
      refuse(value, `The model's part "${part}"`, `a value such as ${example}`);
  }
  if (model.links && (!isRecord(model.links) || "kind" in model.links))
    refuse(model.links, `The model's part "links"`, "a value such as links({ loss: 0.1 })");
  if (model.links) checkedOptions("links", model.links, linkRules);
}

/** Describes the model in words, for captions and messages. */
export const describeModel = ({ timing, failures, links, clocks, storage }: SystemModel): string =>
  [
    describeTiming(timing),
    describeFailures(failures),
    describeLinks(links),
    describeClocks(clocks),
    describeStorage(storage),
  ]
    .filter((text) => text !== "")
    .join("; ");
