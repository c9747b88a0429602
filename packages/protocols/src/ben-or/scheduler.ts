/**
 * The scheduler that sees everything, on the simulator. It runs until a phase has begun, looks at the reported values,
 * and then chooses when each report of that phase arrives: reports that differ from the receiver's own come first. The
 * coins do not depend on message delays, so it can look ahead by running again from the start.
 */
import {
  asynchronous,
  delay,
  executionOf,
  type Fault,
  type NodeId,
  type Run,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benOr, type Bit, type Options, type State } from "./ben-or.ts";

const model = systemModel({ timing: asynchronous({ medianMs: 5 }) });

/** Long enough for every run. */
const until = { timeMs: 240 * 3_600_000, events: 1_000_000 };

type Report = { readonly from: NodeId; readonly value: Bit; readonly sentAtMs: number };

/** The reports of one phase: sender, value and time. */
function reportsOf(run: Run<State>, phase: number): readonly Report[] {
  const { envelopes, messages, nodes } = executionOf(run);
  const reports = new Map<NodeId, Report>();
  for (const { from, message, sentAt } of envelopes) {
    const said = messages[message] as { readonly type: string; readonly phase: number; readonly value: Bit };
    if (said.type === "Report" && said.phase === phase)
      reports.set(nodes[from]!, { from: nodes[from]!, value: said.value, sentAtMs: sentAt / 1000 });
  }
  return [...reports.values()];
}

/** The arrival times of one phase: reports that differ from the receiver's own come first, then the rest. */
function delaysOf(reports: readonly Report[], phase: number): Fault[] {
  const latest = Math.max(...reports.map(({ sentAtMs }) => sentAtMs));
  return reports.flatMap((sender) =>
    reports
      .filter(({ from }) => from !== sender.from)
      .flatMap((receiver) => {
        const arrivesAtMs = latest + (sender.value === receiver.value ? 2 : 1);
        return [
          delay(sender.from, receiver.from, { nth: 2 * phase - 1, forMs: arrivesAtMs - sender.sentAtMs }),
          delay(sender.from, receiver.from, { nth: 2 * phase, forMs: 10 }),
        ];
      }),
  );
}

/**
 * A run of Ben-Or with private coins in which no node decides before all values are equal by chance, or before the given
 * number of phases is over. No node crashes.
 *
 * @example
 * keepUndecided({ inputs: [0, 1, 1], f: 1 }, { nodes: ["A", "B", "C"], seed: 1, phases: 3 });
 */
export function keepUndecided(
  options: Options,
  setting: { readonly nodes: number | readonly NodeId[]; readonly seed: number; readonly phases?: number },
): Run<State> {
  const {
    nodes,
    seed,
    phases = 1_000,
  } = checkedOptions("keepUndecided", setting, { nodes: "any", seed: "number", phases: "number" });
  const protocol = benOr(options);
  let faults: readonly Fault[] = [];
  for (let phase = 1; ; phase++) {
    const run = simulate(protocol, { nodes, model, faults, seed, until });
    const reports = reportsOf(run, phase);
    if (phase > phases || new Set(reports.map(({ value }) => value)).size < 2) return run;
    faults = [...faults, ...delaysOf(reports, phase)];
  }
}
