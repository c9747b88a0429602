/**
 * MapReduce — Dean & Ghemawat, OSDI 2004: execution (§3.1), failed workers and atomic commits (§3.3), backup tasks (§3.6).
 * Left out: reading the input, locality, combiners, and the return of a worker that the master has marked as failed.
 * Departures: reduce tasks start when all map tasks are complete. A worker has one slot for each kind of task. The file
 * system is one node, and one message writes and renames an output file. A free worker starts a backup as soon as no
 * task of the phase is idle.
 */
import {
  type Context,
  defineProtocol,
  effects,
  Mistake,
  type NodeId,
  type Step,
} from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { connections, crashesOnly } from "../shared/assumptions.ts";
import { type Job, mapped, type Pair, reduced } from "./job.ts";
import { mapReduceOptions } from "./option-rules.ts";

/** "m0", "m1", ... are map tasks, and "r0", "r1", ... reduce tasks. */
type Task = string;
type ByTask<Value> = Readonly<Record<Task, Value>>;

export type Message =
  | { readonly type: "Map"; readonly task: Task }
  | { readonly type: "Reduce"; readonly task: Task; readonly sources: ByTask<NodeId> }
  | { readonly type: "Moved"; readonly map: Task; readonly worker: NodeId }
  | { readonly type: "Fetch"; readonly task: Task; readonly map: Task }
  | { readonly type: "Pairs"; readonly task: Task; readonly map: Task; readonly pairs: readonly Pair[] }
  | { readonly type: "Commit"; readonly task: Task; readonly pairs: readonly Pair[] }
  | { readonly type: "Committed"; readonly task: Task }
  | { readonly type: "Done"; readonly task: Task }
  | { readonly type: "Ping" }
  | { readonly type: "Pong" };

export type State = {
  readonly running: readonly { readonly task: Task; readonly worker: NodeId }[]; //  master
  readonly completed: ByTask<NodeId>; //  master
  readonly workers: readonly NodeId[]; //  master: those that have not failed
  readonly pinged: readonly NodeId[]; //  master: those that have not answered yet
  readonly mapping: Task | null; //  worker
  readonly reducing: Task | null; //  worker
  readonly disk: ByTask<readonly (readonly Pair[])[]>; //  worker: the regions of its map tasks
  readonly fetched: ByTask<readonly Pair[]>; //  worker: the input of its reduce task, by map task
  readonly files: ByTask<readonly Pair[]>; //  file system
};

export type Options = {
  /** The time that a worker computes for one task. Default 30. */
  readonly taskMs?: (worker: NodeId) => number;
  /** A worker has failed if it does not answer one ping before the next. Default 200; null turns pings off. */
  readonly pingMs?: number | null;
  /** Whether free workers repeat the last tasks in progress. Default false. */
  readonly backups?: boolean;
  /** How output reaches its file. The default is "rename"; "append" is a mistake to experiment with. */
  readonly commit?: "rename" | "append";
};

type Timer = "ping" | "mapped" | "reduced";
type Next = Step<State, Message, Timer>;
const { send, broadcast, setTimer, cancelTimer } = effects<Message, Timer>();

const isMap = (task: Task) => task.startsWith("m");
const indexOf = (task: Task) => Number(task.slice(1));
const inWords = (pairs: readonly Pair[]) => pairs.map(([key, value]) => `${key} ${value}`);

/**
 * Runs a job. The cluster needs the nodes "Master" and "Files"; all others are workers.
 *
 * @example
 * simulate(
 *   mapReduce({
 *     splits: ["to be or", "not to be"],
 *     map: (text) => text.split(" ").map((word) => [word, 1]),
 *     reduce: (_, ones) => ones.length,
 *     reducers: 2,
 *   }),
 *   { nodes: ["Master", "A", "B", "Files"], model: systemModel({ timing: synchronous({ deltaMs: 10 }) }) },
 * );
 */
export function mapReduce(job: Job, options: Options = {}) {
  checkedOptions("mapReduce", job, {
    splits: "list",
    map: "function",
    reduce: "function",
    reducers: "any",
    partition: "function",
  });
  const {
    taskMs = () => 30,
    pingMs = 200,
    backups = false,
    commit = "rename",
  } = checkedOptions("mapReduce", options, mapReduceOptions);
  requireRanges("mapReduce", {
    "splits.length": [job.splits.length, whole(1)],
    reducers: [job.reducers, whole(1, 10_000)],
  });
  const maps = job.splits.map((_, i) => `m${i}`);
  const reduces = Array.from({ length: job.reducers }, (_, i) => `r${i}`);
  const nextPing = pingMs === null ? [] : [setTimer("ping", { afterMs: pingMs })];
  const isFinished = ({ completed }: State) => reduces.every((task) => task in completed);
  const sequential = inWords(
    reduced(
      job,
      job.splits.flatMap((split) => job.map(split, "Master")),
    ),
  )
    .sort()
    .join();

  /** Gives each free worker an idle task of the current phase, or else a backup of a task that only one worker runs. */
  function schedule(state: State): Next {
    if (isFinished(state)) return [state, cancelTimer("ping")];
    const isMapping = maps.some((task) => !(task in state.completed));
    const open = (isMapping ? maps : reduces).filter((task) => !(task in state.completed));
    const runBy = (count: number) =>
      open.filter((task) => state.running.filter((one) => one.task === task).length === count);
    const queue = [...runBy(0), ...(backups ? [...runBy(1), ...runBy(0)] : [])];
    const started = state.workers
      .filter(
        (worker) => !state.running.some((one) => one.worker === worker && isMap(one.task) === isMapping),
      )
      .slice(0, queue.length)
      .map((worker, i) => ({ task: queue[i]!, worker }));
    return [
      { ...state, running: [...state.running, ...started] },
      ...started.map(({ task, worker }) =>
        send(worker, isMapping ? { type: "Map", task } : { type: "Reduce", task, sources: state.completed }),
      ),
    ];
  }

  /** Adds regions to the input of the reduce task, which starts to compute when it has them all. */
  function collect(state: State, regions: State["fetched"], { self }: Context): Next {
    const next = { ...state, fetched: { ...state.fetched, ...regions } };
    return maps.every((map) => map in next.fetched)
      ? [next, setTimer("reduced", { afterMs: taskMs(self) })]
      : [next];
  }

  /** Reads the regions on the worker's own disk, and asks other workers for the rest. */
  function shuffle(state: State, sources: ByTask<NodeId>, context: Context): Next {
    const task = state.reducing;
    const missing = maps.filter((map) => map in sources && !(map in state.fetched));
    if (task === null || missing.length === 0) return [state];
    const isLocal = (map: Task) => sources[map] === context.self;
    const local = Object.fromEntries(
      missing.filter(isLocal).map((map) => [map, state.disk[map]![indexOf(task)]!]),
    );
    return [
      ...collect(state, local, context),
      ...missing
        .filter((map) => !isLocal(map))
        .map((map) => send(sources[map]!, { type: "Fetch", task, map })),
    ];
  }

  return defineProtocol<State, Message, Timer>({
    name: "MapReduce",
    assumes: { ...crashesOnly, ...connections },

    init({ self, cluster }) {
      const workers = cluster.filter((node) => node !== "Master" && node !== "Files");
      if (workers.length === 0 || workers.length !== cluster.length - 2)
        throw new Mistake(
          'MapReduce needs a master, a worker and a file system: use nodes like ["Master", "A", "Files"].',
        );
      const empty = {
        running: [],
        completed: {},
        workers: [],
        pinged: [],
        mapping: null,
        reducing: null,
        disk: {},
        fetched: {},
        files: {},
      };
      return self === "Master" ? [...schedule({ ...empty, workers }), ...nextPing] : [empty];
    },

    onTimer: {
      ping(state) {
        const workers = state.workers.filter((worker) => !state.pinged.includes(worker));
        const running = state.running.filter(({ worker }) => workers.includes(worker));
        // The output of a map task is lost with its worker. That of a reduce task is in the file system.
        const kept = Object.entries(state.completed).filter(
          ([task, worker]) => !isMap(task) || workers.includes(worker),
        );
        const next = { ...state, workers, running, completed: Object.fromEntries(kept), pinged: workers };
        return [...schedule(next), ...broadcast(workers, { type: "Ping" }), ...nextPing];
      },
      mapped(state, { self }) {
        const task = state.mapping!;
        const disk = { ...state.disk, [task]: mapped(job, indexOf(task), self) };
        return [{ ...state, mapping: null, disk }, send("Master", { type: "Done", task })];
      },
      reduced(state) {
        const pairs = reduced(
          job,
          maps.flatMap((map) => state.fetched[map]!),
        );
        return [state, send("Files", { type: "Commit", task: state.reducing!, pairs })];
      },
    },

    onMessage: {
      Map: (state, { task }, { self }) => [
        { ...state, mapping: task },
        setTimer("mapped", { afterMs: taskMs(self) }),
      ],
      Reduce: (state, { task, sources }, context) =>
        shuffle({ ...state, reducing: task, fetched: {} }, sources, context),
      Moved: (state, { map, worker }, context) => shuffle(state, { [map]: worker }, context),
      Fetch: (state, { task, map }, { from }) => [
        state,
        send(from, { type: "Pairs", task, map, pairs: state.disk[map]![indexOf(task)]! }),
      ],
      Pairs: (state, { task, map, pairs }, context) =>
        task !== state.reducing || map in state.fetched ? [state] : collect(state, { [map]: pairs }, context),
      Commit(state, { task, pairs }, { from }) {
        const file = commit === "append" ? [...(state.files[task] ?? []), ...pairs] : pairs;
        return [
          { ...state, files: { ...state.files, [task]: file } },
          send(from, { type: "Committed", task }),
        ];
      },
      Committed: (state, { task }) => [{ ...state, reducing: null }, send("Master", { type: "Done", task })],
      Done(state, { task }, { from }) {
        const running = state.running.filter((one) => one.task !== task || one.worker !== from);
        if (task in state.completed || !state.workers.includes(from)) return schedule({ ...state, running });
        const readers = isMap(task)
          ? running.filter((one) => !isMap(one.task)).map(({ worker }) => worker)
          : [];
        return [
          ...schedule({ ...state, running, completed: { ...state.completed, [task]: from } }),
          ...broadcast(readers, { type: "Moved", map: task, worker: from }),
        ];
      },
      Ping: (state, _, { from }) => [state, send(from, { type: "Pong" })],
      Pong: (state, _, { from }) => [{ ...state, pinged: state.pinged.filter((worker) => worker !== from) }],
    },

    always: {
      "the output equals that of a sequential run": (nodes) =>
        nodes.every(
          ({ state: { files } }) =>
            reduces.some((task) => !(task in files)) ||
            inWords(Object.values(files).flat()).sort().join() === sequential,
        ),
    },
    sometimes: { "the job finishes": (nodes) => nodes.some(({ state }) => isFinished(state)) },

    view(state, { self }) {
      if (self === "Master")
        return { completed: Object.entries(state.completed).map(([task, worker]) => `${task} by ${worker}`) };
      if (self === "Files")
        return { output: { queue: inWords(reduces.flatMap((task) => state.files[task] ?? [])) } };
      const task = state.mapping ?? state.reducing;
      return {
        ...(task !== null && { role: task }),
        "local disk": { queue: inWords(Object.values(state.disk).flat(2)) },
      };
    },
    label(message) {
      if (message.type === "Pairs") return `Pairs(${inWords(message.pairs).join(", ")})`;
      if ("map" in message) return `${message.type}(${message.map})`;
      return "task" in message ? `${message.type}(${message.task})` : message.type;
    },
  });
}
