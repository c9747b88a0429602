/** The two kinds of checks. Both judge every run by Raft's invariants and by the clients' history. */
import { casRegister } from "lightcone/checkers";
import { type Check, fails, type Scenario, serviceChecks, serviceModel } from "lightcone/checkers/judge";
import { raftInvariants, raftView } from "lightcone/checkers/raft";
import {
  closedLoop,
  durable,
  type HarshKind,
  type Links,
  type Run,
  type SystemModel,
  type Workload,
} from "lightcone/simulation";
import {
  type Answer,
  cas,
  clusterOf,
  deadlineMs,
  describeRoles,
  lastNodes,
  leaderOf,
  read,
  write,
} from "./cluster.ts";
import { Director } from "./director.ts";
import { endsRun, firstSnapshotMs, takesSnapshots } from "./scope.ts";

type Common = {
  readonly sentence: string;
  /** Successive seeds take these cluster sizes in turn. */
  readonly nodes: readonly number[];
  readonly seeds: number;
  /** Only the clients' history is judged. */
  readonly ignoresFacts?: boolean;
};

export const networkFaults: readonly HarshKind[] = [
  "loss",
  "duplicates",
  "stragglers",
  "partitions",
  "pauses",
];
export const allFaults: readonly HarshKind[] = [...networkFaults, "crashes", "restarts", "powerCuts"];

const calmAtMs = 3_000;

/** No two writes have the same value, so a result shows which of them took effect. */
const valueOf = (n: number, client: string) => 10 * n + Number(client.slice(1));
const keyOf = (n: number) => (n % 8 < 4 ? "x" : "y");

export const onlyWrites = [{ operation: (n: number, client: string) => write(keyOf(n), valueOf(n, client)) }];
export const allOperations = [
  ...onlyWrites,
  { operation: (n: number) => read(keyOf(n)) },
  { operation: (n: number, client: string) => cas(keyOf(n), valueOf(n - 1, client), valueOf(n, client)) },
];

/** A check whose script steers the faults and requests by the servers' facts. */
export function directed(
  answer: Answer,
  options: Common & { readonly links?: Partial<Links>; readonly script: (director: Director) => void },
): Check {
  const verdicts = new Map<number, Director["verdict"]>();
  return checkOf(answer, options, {
    workload: null,
    progress: false, // the script says when results are due
    vary(seed) {
      const director = new Director(answer, { ...settingOf(options, seed, options.links), seed });
      if (stopsAtSnapshots(answer, options))
        director.endsAt.push((cluster) => director.nodes.some((node) => endsRun(cluster(node))));
      director.play(options.script);
      verdicts.set(seed, director.verdict);
      return director.options();
    },
    wrong: (run) => verdicts.get(run.options.seed)!(run),
  });
}

/** A check with three seconds of random faults. Without a `mix` there are no clients, and it must end with a leader. */
export function random(
  answer: Answer,
  options: Common & {
    readonly harsh: readonly HarshKind[];
    readonly mix: Workload["mix"] | null;
    readonly isBusy?: boolean;
  },
): Check {
  const { harsh, mix, isBusy } = options;
  const isCut = stopsAtSnapshots(answer, options) && takesSnapshots(answer);
  // Their pauses alone keep the clients at work until after the faults.
  const [clients, operations, thinkMs] = isBusy ? [4, 70, 100] : [3, 30, 260];
  const think = { betweenMs: [1, thinkMs] } as const;
  return checkOf(answer, options, {
    harsh,
    calmAtMs,
    recoverMs: deadlineMs,
    untilMs: calmAtMs + deadlineMs + 300,
    progress: !isCut,
    vary(seed, preview) {
      const setting = settingOf(options, seed);
      if (!isCut) return setting;
      const run = preview({ ...setting, until: { timeMs: calmAtMs } });
      return { ...setting, until: { timeMs: firstSnapshotMs(answer, run) ?? calmAtMs } };
    },
    workload: mix && closedLoop({ clients, operations, mix, think, timeoutMs: 200, retries: 1_000 }),
    ...(!mix && { wrong: (run: Run) => withoutLeader(answer, run) }),
  });
}

const stopsAtSnapshots = ({ judgesSnapshots }: Answer, { ignoresFacts }: Common) =>
  !judgesSnapshots && !ignoresFacts;

function withoutLeader(answer: Answer, run: Run) {
  const cluster = clusterOf(answer, lastNodes(run));
  if (leaderOf(cluster, run.nodes) !== undefined) return null;
  const says = `Five seconds after the last fault, the servers do not agree on one leader: ${describeRoles(cluster, run.nodes)}.`;
  return fails(says, { reason: "no leader" });
}

function settingOf({ nodes: sizes }: Common, seed: number, links?: Partial<Links>) {
  const nodes = [..."ABCDE"].slice(0, sizes.at((seed - 1) % sizes.length));
  const usual = serviceModel(nodes.length);
  // A fast disk keeps up with designs that sync in every step. Scripts still crash a server within a write.
  const storage = durable({ write: { afterMs: 0.1 } });
  const model: SystemModel = { ...usual, storage, links: { ...usual.links, ...links } };
  return { nodes, model };
}

function checkOf(
  { raft, facts }: Answer,
  { sentence, seeds, ignoresFacts }: Common,
  scenario: Scenario<unknown>,
): Check {
  return serviceChecks(ignoresFacts ? raft : { view: raftView(facts), ...raft }, {
    specification: casRegister,
    invariants: ignoresFacts ? {} : raftInvariants(facts),
    scenarios: { only: { sentence, seeds, ...scenario } },
    seeds: 0,
  })["only"]!;
}
