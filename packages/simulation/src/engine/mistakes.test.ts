import { describe, expect, it } from "vitest";
import {
  amnesic,
  asynchronous,
  crash,
  crashStop,
  defineProtocol,
  delay,
  drop,
  effects,
  isolate,
  lieAboutSync,
  lossy,
  Mistake,
  partiallySynchronous,
  partition,
  pause,
  runOf,
  simulate,
  type SimulateOptions,
  synchronous,
  systemModel,
} from "../index.ts";

type Note = { readonly type: "Note"; readonly text: string };
const { send, setTimer } = effects<Note, "tick">();

const base = defineProtocol<number, Note, "tick">({
  name: "notes",
  init: ({ peers, self }) =>
    self === "A" ? [0, send(peers[0]!, { type: "Note", text: "hi" }), setTimer("tick", { afterMs: 1 })] : [0],
  onMessage: { Note: (state) => [state + 1] },
  onTimer: { tick: (state) => [state] },
});

const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
const options: SimulateOptions = { nodes: 2, model };
const lossyModel = systemModel({ timing: asynchronous(), links: lossy({ probability: 0 }) });
const run = (more: object) => simulate(base, { ...options, ...more } as SimulateOptions);
const withInit = (...result: unknown[]) => simulate({ ...base, init: () => result as never }, options);

/** Each mistake, with the complete error message. */
const mistakes: [string, () => unknown, string][] = [
  [
    "a misspelled option",
    () => run({ sed: 4 }),
    'simulate has no "sed": did you mean "seed"? Use one of nodes, model, faults, byzantine, versions, workload, requests, patienceMs, seed, choiceSeed, until, trace, onException.',
  ],
  [
    "a misspelled limit",
    () => run({ until: { ms: 4 } }),
    'simulate({ until }) has no "ms": use one of timeMs, events.',
  ],
  [
    "a seed that is not an integer",
    () => run({ seed: 0.5 }),
    "simulate({ seed }) is 0.5: a seed is an integer.",
  ],
  [
    "no nodes",
    () => run({ nodes: 0 }),
    "simulate({ nodes }) is 0: give a whole number of nodes, at least 1, or a list of names.",
  ],
  [
    "two nodes with the same name",
    () => run({ nodes: ["A", "A"] }),
    'simulate({ nodes }) names "A" twice: give every node a different name.',
  ],
  [
    "a negative time",
    () => run({ until: { timeMs: -1 } }),
    "simulate({ until: { timeMs } }) is -1: give a finite number, zero or more.",
  ],
  [
    "a timing without a bound",
    () => synchronous({} as never),
    "synchronous({ deltaMs }) is undefined: give a finite number, at least 0.001.",
  ],
  [
    "a misspelled part of the model",
    () => systemModel({ timing: asynchronous(), failure: 1 } as never),
    'A system model has no "failure": did you mean "failures"? Use one of timing, failures, links, clocks, storage, topology.',
  ],
  [
    "a probability above 1",
    () => lossy({ probability: 30 }),
    "links({ loss }) is 30: a probability is at most 1.",
  ],
  [
    "a crash that the model forbids",
    () => run({ faults: [crash("B", { atMs: 5 })] }),
    "The model assumes that no node fails, so the crash of B is illegal. Choose failures: crashStop({ f: 1 }).",
  ],
  [
    "more crashes than f",
    () =>
      run({
        nodes: 3,
        model: { ...model, failures: crashStop({ f: 1 }) },
        faults: [crash("C", { atMs: 5 }), crash("B", { atMs: 5 })],
      }),
    "The model assumes at most f = 1 faulty node, but 2 would be: B, C. Raise f, or let fewer nodes fail.",
  ],
  [
    "a loss on reliable links",
    () => run({ faults: [drop("A", "B", { nth: 1 })] }),
    "The model's links are reliable: they lose no message, so the drop of message 1 from A to B is illegal. Choose links: lossy({ probability: 0 }) to lose chosen messages only.",
  ],
  [
    "a delay beyond delta",
    () => run({ faults: [delay("A", "B", { nth: 1, forMs: 51 })] }),
    "In this model every message arrives within delta = 50 ms, so the delay of message 1 from A to B cannot be 51 ms. Choose a weaker timing, such as asynchronous().",
  ],
  [
    "a delay beyond GST and delta",
    () =>
      run({
        model: systemModel({ timing: partiallySynchronous({ gstMs: 100, deltaMs: 50 }) }),
        faults: [delay("A", "B", { nth: 1, forMs: 151 })],
      }),
    "The model delivers message 1 from A to B, sent at 0 ms, by 150 ms at the latest: delay it less, or choose a weaker timing.",
  ],
  [
    "a partition if only nodes are slow",
    () =>
      run({
        model: systemModel({ timing: partiallySynchronous({ gstMs: 100, deltaMs: 50, of: "nodes" }) }),
        faults: [isolate("A", { atMs: 1, forMs: 20 })],
      }),
    "The model's links deliver every message in time, so the partition is illegal. Choose links: lossy({ probability: 0 }), or a timing without a bound.",
  ],
  [
    "a pause if only messages are slow",
    () =>
      run({
        model: systemModel({ timing: partiallySynchronous({ gstMs: 100, deltaMs: 50, of: "messages" }) }),
        faults: [pause("A", { atMs: 1, forMs: 20 })],
      }),
    "The model bounds how long a step takes (phi = 0 ms), so the pause of A for 20 ms is illegal. Choose a larger phiMs, or a timing in which nodes may be slow.",
  ],
  [
    "lost messages if only nodes are slow",
    () => partiallySynchronous({ gstMs: 100, deltaMs: 50, of: "nodes", beforeGst: "lost" }),
    'partiallySynchronous({ of: "nodes" }) delivers every message on time and loses none: leave out beforeGst: "lost".',
  ],
  [
    "a fault at an unknown node",
    () => run({ faults: [crash("Z", { atMs: 1 })] }),
    'A fault names the node "Z", which does not exist: the nodes are A, B.',
  ],
  [
    "a message counted from 0",
    () => run({ model: lossyModel, faults: [drop("A", "B", { nth: 0 })] }),
    "the drop of message 0 from A to B: count messages from 1.",
  ],
  [
    "an unknown fault",
    () => run({ faults: [{ kind: "explode" }] }),
    'There is no fault "explode": build faults with crash, restart, pause, omit, skew, partition, isolate, clog, heal, drop, duplicate, delay, corrupt, corruptDisk or lieAboutSync.',
  ],
  [
    "a lying disk in a model with honest disks",
    () => run({ faults: [lieAboutSync("A", { atMs: 1, forMs: 5 })] }),
    "In this model a write is durable once it is synced, so the lieAboutSync of A is illegal. To see why the assumption matters, add outsideModel: true.",
  ],
  [
    "a lying disk that a crash erases anyway",
    () =>
      run({
        model: { ...model, storage: amnesic },
        faults: [lieAboutSync("A", { atMs: 1, outsideModel: true })],
      }),
    "In this model a crash leaves nothing on a disk, so the lieAboutSync of A would change nothing. Choose storage: durable().",
  ],
  [
    "a misspelled part of a protocol",
    () => defineProtocol({ ...base, onMesage: {} } as never),
    'A protocol has no "onMesage": did you mean "onMessage"? Use one of name, init, onRequest, durable, onRestart, view, label, onMessage, onTimer, onChoice, always, sometimes, onStep, assumes, explain, eventually, monitors, picture.',
  ],
  [
    "a handler that is not a function",
    () => defineProtocol({ ...base, onTimer: { tick: 1 } } as never),
    'onTimer["tick"] of the protocol "notes" is not a function.',
  ],
  [
    "a handler that returns a bare state",
    () => simulate({ ...base, init: () => ({ a: 1 }) as never }, options),
    'init of "notes" at node A returned object: a handler returns [state, ...effects].',
  ],
  [
    "an invalid effect",
    () => withInit(0, [send("B", { type: "Note", text: "" })]),
    'init of "notes" at node A returned [{"type":"send","to":"B","message":{"type":"Note","text":""}}] among its effects: build each effect with send, broadcast, setTimer, cancelTimer, choose, sync, reply or refuse, and spread the list that broadcast returns: ...broadcast(...).',
  ],
  [
    "a message to an unknown node",
    () => withInit(0, send("Q", { type: "Note", text: "" })),
    'init sent a message to "Q", which is not a node of this run: the nodes are A, B.',
  ],
  ...["where is Ann?", 7, null, ["Note"], { text: "hi" }].map((given): (typeof mistakes)[number] => [
    `${JSON.stringify(given)} as a message`,
    () => withInit(0, send("B", given as never)),
    `init of "notes" at node A sent ${JSON.stringify(given)}, which has no type: a message is a record whose type names a handler in onMessage, such as { type: "Note" }.`,
  ]),
  [
    "a timer without a handler",
    () => withInit(0, setTimer("tock" as never, { afterMs: 1 })),
    'init of "notes" at node A set the timer "tock", but onTimer has no handler for it: did you mean "tick"?',
  ],
  [
    "a plain number as a delay",
    () => withInit(0, setTimer("tick", 50 as never)),
    'setTimer("tick") in init of "notes" at node A has a plain number as its delay: write { afterMs: 50 }.',
  ],
  ...[undefined, null, "50", {}, { betweenMs: 50 }].map((given): (typeof mistakes)[number] => [
    `${JSON.stringify(given)} as a delay`,
    () => withInit(0, setTimer("tick", given as never)),
    'setTimer("tick") in init of "notes" at node A has no delay: write { afterMs: 100 }, { betweenMs: [150, 300] } or { exponentialMs: 200 }.',
  ]),
  [
    "bounds in the wrong order",
    () => withInit(0, setTimer("tick", { betweenMs: [3, 2] })),
    'setTimer("tick") in init of "notes" at node A.betweenMs is [3, 2]: put the smaller bound first.',
  ],
  [
    "a message without a handler",
    () => withInit(0, send("A", { type: "toString" } as never)),
    'The protocol "notes" has no onMessage.toString: add it, or use one of Note.',
  ],
  [
    "a state that is not plain data",
    () => withInit({ votes: new Set() }),
    'In the state that init of "notes" at node A returned, state.votes is a Set: states and messages must be plain data (records, arrays, strings, finite numbers, booleans, null), so that a run can be compared and replayed. Use an array, with includes.',
  ],
  [
    "a partition without groups",
    () => run({ faults: [partition([["A"], ["B"]] as never, { atMs: 1 })] }),
    'A partition does not say which nodes it separates: give { groups: [["A"], ["B", "C"]] }, { from: ["A"], to: ["B"] } or { isolate: "A" }.',
  ],
  [
    "an f that is larger than the cluster",
    () =>
      run({ model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: 3 }) }) }),
    "The model lets f = 3 nodes fail, but there are only 2: choose a smaller f.",
  ],
  [
    "a world after an event that does not exist",
    () => run({}).worldAt(99),
    "worldAt(99): the run has the events 0 to 3.",
  ],
  [
    "a view of an unknown node",
    () => run({}).viewOf("Z"),
    'viewOf("Z"): there is no such node, use one of A, B.',
  ],
];

function thrownBy(act: () => unknown): unknown {
  try {
    return act();
  } catch (error) {
    return error;
  }
}

describe("mistakes", () => {
  it.each(mistakes)("%s causes an error of one sentence", (_, make, sentence) => {
    expect(make).toThrowError(Mistake);
    expect(make).toThrowError(new Mistake(sentence));
  });

  it.each(["throw", "stop"])(
    "with onException %s, no handler is blamed for an illegal delay",
    (onException) => {
      const mistake = thrownBy(() =>
        run({
          model: systemModel({ timing: partiallySynchronous({ gstMs: 100, deltaMs: 50 }) }),
          faults: [delay("A", "B", { nth: 1, forMs: 151 })],
          onException,
        }),
      );
      expect(mistake).toBeInstanceOf(Mistake);
      expect(runOf(mistake)).toBeNull();
    },
  );

  it("P1 a handler that changes its arguments causes an error at that line, which says to return a copy", () => {
    const mutating = defineProtocol<{ seen: number }, Note, "tick">({
      name: "mutating",
      init: ({ peers }) => [{ seen: 0 }, send(peers[0]!, { type: "Note", text: "" })],
      onMessage: { Note: (state) => [Object.assign(state, { seen: 1 })] },
      onTimer: { tick: (state) => [state] },
    });
    const mistake = thrownBy(() => simulate(mutating, options)) as Mistake;
    expect(mistake).toBeInstanceOf(Mistake);
    expect(mistake.message).toMatch(
      /^onMessage\.Note of "mutating" at node [AB] changed what it was given \(.*'seen'.*\): .* Return a changed copy/,
    );
    expect(mistake.stack).toMatch(/\n +at Function\.assign|\n +at Object\.assign|mistakes\.test\.ts/);
  });
});
