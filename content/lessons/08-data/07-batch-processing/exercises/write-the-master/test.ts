import { fails, judge, overInputs, privateSeed } from "lightcone/checkers/judge";
import {
  crash,
  crashStop,
  defineProtocol,
  effects,
  executionOf,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

type _Message =
  | { type: "Run"; task: number }
  | { type: "Done"; task: number; count: number }
  | { type: "Total"; sum: number };
type _State = { queue: number[]; runs: number; totals: { sum: number; atMs: number }[] };
type _Scene = { taskMs?: Record<string, number>; crashMs?: Record<string, number> };
const _effects = effects<_Message, "work">();

/** The workers and the user. */
const _others = (counts: number[], { taskMs = {} }: _Scene) => {
  const work = (self: string) => _effects.setTimer("work", { afterMs: taskMs[self] ?? 100 });
  return defineProtocol<_State, _Message, "work">({
    name: "line count",
    init: () => [{ queue: [], runs: 0, totals: [] }],
    onMessage: {
      Run(state, { task }, { self }) {
        if (self === "User") throw new Error("The user runs no tasks: send Run to A, B or C.");
        if (counts[task] === undefined) throw new Error(`There is no task ${task}: choose one from 0 to 8.`);
        const next = { ...state, queue: [...state.queue, task], runs: state.runs + 1 };
        return state.queue.length === 0 ? [next, work(self)] : [next];
      },
      Done: (state) => [state],
      Total: (state, { sum }, { clock }) => [{ ...state, totals: [...state.totals, { sum, atMs: clock }] }],
    },
    onTimer: {
      work: ({ queue: [task = 0, ...queue], ...state }, { self }) => [
        { ...state, queue },
        _effects.send("Master", { type: "Done", task, count: counts[task]! }),
        ...(queue.length > 0 ? [work(self)] : []),
      ],
    },
    picture: {
      clients: ["User"],
      label: ({ type, task, sum }) => `${type}(${task ?? sum})`,
      narrate({ node, from, message }) {
        if (message?.type === "Run") return `${node} is given task ${message.task}.`;
        if (message?.type === "Done")
          return `${from} reports ${message.count} lines for task ${message.task}.`;
        return message?.type === "Total" && `${node} gets a total of ${message.sum}.`;
      },
    },
    view: (state, { self }) =>
      self === "Master"
        ? {}
        : self === "User"
          ? { totals: state.totals.map(({ sum }) => sum) }
          : { tasks: { queue: state.queue } },
  });
};

const _storyOf = ({ taskMs = {}, crashMs = {} }: _Scene) =>
  [
    ...Object.entries(taskMs).map(([worker, ms]) => `${worker} takes ${ms} ms for a task.`),
    ...Object.entries(crashMs).map(([worker, ms]) => `${worker} crashes at ${ms} ms.`),
  ].join(" ") || "All workers are healthy.";

function _finishes(scenes: _Scene[], withinMs: number, mostRuns = Infinity) {
  for (const [i, scene] of scenes.entries()) {
    // One file is empty, and two have the same length.
    const lengths = [0, 7, 7, 30, 61, 125, 250, 503, 1_009];
    const counts = lengths.map((_, task) => lengths[(task + i) % 9]! * (i + 1));
    const sum = counts.reduce((a, b) => a + b);
    const run = simulate(_others(counts, scene), {
      nodes: ["User", "Master", "A", "B", "C"],
      versions: { Master: master },
      model: systemModel({ timing: synchronous({ deltaMs: 5 }), failures: crashStop({ f: 2 }) }),
      faults: Object.entries(scene.crashMs ?? {}).map(([worker, atMs]) => crash(worker, { atMs })),
      until: { timeMs: 2 * withinMs },
      seed: privateSeed(i + 1),
    });
    const [user, , ...machines] = run.worldAt(run.metrics.events - 1).nodes;
    const [total, second] = user!.state!.totals;
    const runs = machines.reduce((all, { state }) => all + (state?.runs ?? 0), 0);
    const failure = (reason: string, says: string, event?: number) =>
      fails(`${_storyOf(scene)} ${says}`, { reason, shows: run, event });
    const eventOfTotal = (place: number) =>
      executionOf(run, { limit: Infinity }).events.flatMap(({ node, before, after, kind }, event) =>
        node === 0 && kind !== "start" && before !== after ? [event] : [],
      )[place];
    if (runs > mostRuns)
      return failure("cost", `The master sends Run ${runs} times, but may send it only ${mostRuns} times.`);
    if (!total || total.atMs > withinMs)
      return failure("late", `The total is due after ${withinMs} ms, but the user doesn't have it by then.`);
    if (total.sum !== sum)
      return failure(
        "sum",
        `The master reports a total of ${total.sum}, but the files have ${sum} lines.`,
        eventOfTotal(0),
      );
    if (second)
      return failure(
        "twice",
        "The master sends the user a second total, but may send only one.",
        eventOfTotal(1),
      );
  }
  return true;
}

const _pairs = [..."ABC"].flatMap((one) =>
  [..."ABC"].filter((other) => other !== one).map((other) => [one, other] as const),
);

judge(
  {
    "healthy workers finish quickly, with little repeated work": () => _finishes([{}, {}, {}], 500, 14),
    "the job does not wait for a straggler": () =>
      _finishes(
        [..."ABC"].map((slow) => ({ taskMs: { [slow]: 3_000 } })),
        2_000,
      ),
    "late answers do not change the total": () =>
      _finishes(
        _pairs.flatMap(([one, other]) =>
          [170, 330, 560, 750].map((ms) => ({ taskMs: { [one]: ms, [other]: 2 * ms } })),
        ),
        2_000,
      ),
    "the job survives two crashes": () =>
      _finishes(
        _pairs.flatMap(([one, other]) =>
          [50, 250, 450].map((atMs) => ({ crashMs: { [one]: 50, [other]: atMs } })),
        ),
        2_000,
      ),
    "the job survives a crash at any time, while another worker is slow or crashes too": () =>
      _finishes(
        _pairs.flatMap(([one, other]) =>
          [1, 150, 250, 350, 550, 750].flatMap((atMs): _Scene[] => [
            { crashMs: { [one]: atMs, [other]: 250 } },
            ...[390, 3_000].map((ms) => ({ crashMs: { [one]: atMs }, taskMs: { [other]: ms } })),
          ]),
        ),
        2_000,
      ),
    "the job survives slow workers of any speed, and crashes at any moment": () =>
      overInputs(
        (scene: _Scene) => _finishes([scene], 2_000),
        (pick) => {
          const taskMs: Record<string, number> = {};
          const crashMs: Record<string, number> = {};
          for (const worker of pick.oneOf(_pairs)) {
            const trouble = pick.oneOf(["none", "slow", "crash", "both"]);
            if (trouble === "slow" || trouble === "both") taskMs[worker] = pick.integer(101, 3_900);
            if (trouble === "crash" || trouble === "both") crashMs[worker] = pick.integer(1, 2_000);
          }
          return {
            args: [{ taskMs, crashMs }],
            story: "One worker stays healthy.",
            check: (verdict) => verdict,
          };
        },
        { count: 60 },
      ),
  },
  { stopAtFailure: true },
);
