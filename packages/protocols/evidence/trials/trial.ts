import {
  authenticatedByzantine,
  byzantine,
  describeModel,
  type Failures,
  type Fault,
  type NodeId,
  noFailures,
  type Protocol,
  type SimulateOptions,
} from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import type { Declaration, Setting } from "./declaration.ts";
import { draws } from "./draws.ts";
import { faultsFor } from "./faults.ts";
import { settingFor } from "./setting.ts";

/** A run to simulate: `simulate(protocol, options)`. */
export type Trial<State, Message extends Tagged, Timer extends string> = {
  readonly protocol: Protocol<State, Message, Timer>;
  readonly options: SimulateOptions;
  /** Faults end at this time. */
  readonly calmAtMs: number;
  /** Every request must be answered within this time after the last fault. */
  readonly answersWithinMs: number;
  /** The drawn setting, in words. */
  readonly words: () => string;
};

/** Draws the trial of this seed: options, system model, faults, and requests. */
export function trial<Options, State, Message extends Tagged, Timer extends string>(
  declaration: Declaration<Options, State, Message, Timer>,
  seed: number,
): Trial<State, Message, Timer> {
  const { excludes, steps, spares } = declaration;
  const common = settingFor(declaration, draws(seed, "setting"));
  const own = declaration.model?.(draws(seed, "model"), common) ?? {};
  const drawn = { ...common, model: { ...common.model, ...own } };
  const options = declaration.options(draws(seed, "options"), drawn);
  const liars = declaration.liars?.draw(draws(seed, "liars"), drawn, options) ?? {};
  const lying = Object.keys(liars);
  const setting = lying.length > 0 ? withFailures(drawn, noFailures) : drawn;
  const partitions = excludes["partitions"] ? "none" : excludes["one-way partitions"] ? "both ways" : "any";
  const faults = faultsFor(seed, draws(seed, "faults"), setting, partitions, steps).filter(
    (fault) => !spares || !isCrashOf(fault, spares.nodes),
  );
  const workload = declaration.asks?.(draws(seed, "asks"), setting, options);
  const answersWithinMs = declaration.answersWithinMs(setting, options);
  const { nodes, calmAtMs } = setting;
  const lies = declaration.liars?.signatures ? authenticatedByzantine : byzantine;
  const { model } = lying.length > 0 ? withFailures(drawn, lies({ f: lying.length })) : drawn;
  return {
    protocol: declaration.protocol(options),
    options: {
      nodes,
      model,
      faults,
      byzantine: liars,
      ...(workload ? { workload } : {}),
      seed,
      until: { timeMs: calmAtMs + 2 * answersWithinMs }, // long enough to judge the requests of the first half
    },
    calmAtMs,
    answersWithinMs,
    words: () =>
      `${nodes.length} nodes; ${describeModel(model)}; ${faults.length} faults until ${calmAtMs} ms; ${lying.map((node) => `${node} lies; `).join("")}options ${JSON.stringify(options)}`,
  };
}

const isCrashOf = (fault: Fault, nodes: readonly NodeId[]): boolean =>
  (fault.kind === "crash" || fault.kind === "restart" || fault.kind === "cutShort") &&
  nodes.some((node) => node === fault.node);

const withFailures = (setting: Setting, failures: Failures): Setting => ({
  ...setting,
  model: { ...setting.model, failures },
});
