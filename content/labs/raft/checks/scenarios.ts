/** The two kinds of checks. Both judge every run by Raft's invariants and by the clients' history. */
import { casRegister } from "lightcone/checkers";
import { type Check, type Scenario, serviceChecks, serviceModel, stalled } from "lightcone/checkers/judge";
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
import { commonAdvice } from "./advice.ts";
import { type Answer, cas, clusterOf, deadlineMs, lastNodes, leaderOf, read, write } from "./cluster.ts";
import { Director } from "./director.ts";
import { endsRun, firstSnapshotMs, takesSnapshots, withSecondChance } from "./scope.ts";

type Common = {
  readonly sentence: string;
  readonly advice?: Readonly<Record<string, string>>;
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

type Directed = Common & {
  readonly links?: Partial<Links>;
  /** What must happen in some run, if a script can end early. */
  readonly situation?: string;
  /** These servers restart after each kind of message. The script ends with `recover`. */
  readonly crashAfterMessages?: true | readonly string[];
  readonly script: (director: Director) => void;
};

/** A check whose script steers the faults and requests by the servers' facts. Some run must reach the end of the script. */
export const directed = (answer: Answer, options: Directed): Check =>
  withSecondChance(answer, options.seeds, (judged, seeds) => directedCheck(judged, { ...options, seeds }));

function directedCheck(answer: Answer, options: Directed): Check {
  const { situation = "the script reached its end", crashAfterMessages } = options;
  const verdicts = new Map<number, Director["verdict"]>();
  const complete = new Set<number>();
  const needsPeers = options.nodes.some((size) => size > 1);
  return checkOf(answer, options, {
    workload: null,
    progress: crashAfterMessages !== undefined, // other scripts say when results are due
    recoverMs: deadlineMs,
    crashAfterMessages: crashAfterMessages !== undefined,
    ...(typeof crashAfterMessages === "object" && { targets: crashAfterMessages }),
    vary(seed) {
      const director = new Director(answer, { ...settingOf(options, seed, options.links), seed });
      if (stopsAtSnapshots(answer, options))
        director.endsAt.push((cluster) => director.nodes.some((node) => endsRun(cluster(node))));
      if (director.play(options.script)) complete.add(seed);
      verdicts.set(seed, director.verdict);
      return { ...director.options(), ...(director.calmAtMs !== null && { calmAtMs: director.calmAtMs }) };
    },
    wrong: (run) => verdicts.get(run.options.seed)!(run),
    sometimes: {
      [situation]: (run) => complete.has(run.options.seed) && (run.nodes.length > 1 || !needsPeers),
    },
  });
}

type Random = Common & {
  readonly harsh: readonly HarshKind[];
  readonly mix: Workload["mix"] | null;
  readonly isBusy?: boolean;
};

/** A check with three seconds of random faults. Without a `mix` there are no clients, and it must end with a leader. */
export const random = (answer: Answer, options: Random): Check =>
  withSecondChance(answer, options.seeds, (judged, seeds) => randomCheck(judged, { ...options, seeds }));

/** Their pauses alone keep the clients at work until after the faults. */
const paces = {
  busy: { clients: 4, operations: 70, think: { betweenMs: [1, 100] } },
  usual: { clients: 3, operations: 30, think: { betweenMs: [1, 260] } },
  slow: { clients: 2, operations: 3, think: { betweenMs: [1_500, 2_000] } },
} as const;

function randomCheck(answer: Answer, options: Random): Check {
  const { harsh, mix, isBusy } = options;
  const isCut = stopsAtSnapshots(answer, options) && takesSnapshots(answer);
  const untilMs = calmAtMs + deadlineMs + 300;
  const clientsAt = (pace: keyof typeof paces) =>
    closedLoop({ ...paces[pace], mix: mix!, timeoutMs: 200, retries: 1_000 });
  return checkOf(answer, options, {
    harsh,
    calmAtMs,
    recoverMs: deadlineMs,
    untilMs,
    vary(seed, preview) {
      if (!isCut) return settingOf(options, seed);
      // Only slow clients leave so few entries that a run gets past the faults without a snapshot.
      const isSlow = seed % 10 === 0;
      const setting = { ...settingOf(options, seed), ...(isSlow && { workload: clientsAt("slow") }) };
      const timeMs = isSlow ? untilMs : calmAtMs;
      // An empty run reveals the harsh faults that the judge has planned for this seed.
      const { nodes, model, faults, workload } = preview({ ...setting, until: { timeMs: 0 } }).options;
      const planned = { nodes, model, faults, seed, until: { timeMs }, ...(workload && { workload }) };
      return { ...setting, until: { timeMs: firstSnapshotMs(answer, planned) ?? timeMs } };
    },
    workload: mix && clientsAt(isBusy ? "busy" : "usual"),
    ...(!mix && { wrong: (run: Run) => withoutLeader(answer, run) }),
  });
}

const stopsAtSnapshots = ({ judgesSnapshots }: Answer, { ignoresFacts }: Common) =>
  !judgesSnapshots && !ignoresFacts;

function withoutLeader(answer: Answer, run: Run) {
  const cluster = clusterOf(answer, lastNodes(run));
  if (leaderOf(cluster, run.nodes) !== undefined) return null;
  const says = "Five seconds after the last fault, the servers do not agree on one leader.";
  return stalled(run, says, { reason: "no leader", node: run.nodes[0]!, sinceMs: calmAtMs });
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
  { sentence, advice, seeds, ignoresFacts }: Common,
  scenario: Scenario<unknown>,
): Check {
  const ofFacts = raftView(facts);
  const view: Answer["raft"]["view"] = (state, context) => ({
    ...ofFacts(state),
    ...raft.view?.(state, context),
  });
  return serviceChecks(ignoresFacts ? raft : { ...raft, view }, {
    specification: casRegister,
    invariants: ignoresFacts ? {} : raftInvariants(facts),
    advice: { ...commonAdvice, ...advice },
    scenarios: { only: { sentence, seeds, ...scenario } },
    seeds: 0,
  })["only"]!;
}
