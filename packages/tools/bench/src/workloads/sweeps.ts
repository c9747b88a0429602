/**
 * Sweeps with three clients and all properties. Raft and etcd have five servers, 2% loss and five random faults; PBFT has
 * four replicas and a lying primary. A long case has a tenth of the runs, so it has about as many events.
 */
import { etcd } from "@lightcone/protocols/etcd";
import { pbft, pbftClients, strategies, traitor } from "@lightcone/protocols/pbft";
import { raft } from "@lightcone/protocols/raft";
import {
  authenticatedByzantine,
  chaosThenCalm,
  closedLoop,
  crashRecovery,
  lossy,
  partiallySynchronous,
  type Protocol,
  type SimulateOptions,
  sweep,
  type SweepRange,
  systemModel,
} from "@lightcone/simulation";
import { longer } from "../report.ts";
import type { Workload } from "../workload.ts";

type Setting = { readonly options: Omit<SimulateOptions, "seed"> } & Pick<SweepRange<unknown>, "vary">;

const timing = partiallySynchronous({ gstMs: 500, deltaMs: 20 });
const write = (n: number) => ({ f: "write", value: n });
const register = [{ operation: { f: "read" } }, { operation: write }];
const store = [
  { operation: (n: number) => ({ f: "get", key: `k${n % 5}` }) },
  { operation: (n: number) => ({ f: "put", key: `k${n % 5}`, value: `${n}` }) },
];

const crashing =
  (mix: Parameters<typeof closedLoop>[0]["mix"]) =>
  (length: number): Setting => {
    const nodes = [..."ABCDE"];
    const model = systemModel({
      timing,
      failures: crashRecovery({ f: 2 }),
      links: lossy({ probability: 0.02 }),
    });
    const workload = closedLoop({ clients: 3, operations: 100_000, mix, timeoutMs: 300, retries: 5 });
    return {
      options: { nodes, model, workload, until: { timeMs: 10_000 * length, events: 1e7 } },
      vary: (seed) => ({ faults: chaosThenCalm({ seed, nodes, model, count: 5, calmAtMs: 5_000 }) }),
    };
  };

const lying = (length: number): Setting => ({
  options: {
    nodes: 4,
    model: systemModel({ timing, failures: authenticatedByzantine({ f: 1 }) }),
    workload: pbftClients({ clients: 3, operations: 30 * length, operation: write }),
    byzantine: { A: traitor(strategies["proposes different requests with one number"]) },
    until: { timeMs: 10_000 * length, events: 1e7 },
  },
});

function cases<State, Message extends { readonly type: string }, Timer extends string>(
  title: string,
  protocol: Protocol<State, Message, Timer>,
  setting: (length: number) => Setting,
  shortRuns: number,
): Workload {
  const run = (length: number) => {
    const { options, ...range } = setting(length);
    const work = { events: 0, runs: shortRuns / length, answers: 0, violations: 0 };
    sweep(protocol, options, {
      ...range,
      from: 1,
      count: work.runs,
      measure({ metrics, history, violations }) {
        work.events += metrics.events;
        work.answers += history.filter(({ kind }) => kind === "ok").length;
        work.violations += violations.length;
        return {};
      },
    });
    return work;
  };
  const ofLength = (length: number) => () => {
    run(1); // warms V8 up, whose compiler would add the same time to both cases and hide the growth
    return () => run(length);
  };
  return { [title]: { lightcone: ofLength(1) }, [longer(title)]: { lightcone: ofLength(10) } };
}

export default {
  ...cases("Raft", raft(), crashing(register), 10),
  ...cases("etcd", etcd(), crashing(store), 10),
  ...cases("PBFT", pbft(), lying, 10),
} satisfies Workload;
