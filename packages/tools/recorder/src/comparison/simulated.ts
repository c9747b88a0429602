/** Runs an experiment on the simulated etcd, with the same clients and the same fault as on the real one. */
import { etcd, type KeyValue, type Operation, type Server } from "@lightcone/protocols/etcd";
import * as sim from "@lightcone/simulation";
import * as plan from "../etcd/experiment.ts";
import { renameAfterInfo } from "../history-log.ts";

/** What clients saw in one run, and who led. */
export type Trial = { readonly history: readonly sim.HistoryEvent[]; readonly observed: plan.Observed };

/** Clients start when the first election is over, as on the real cluster. */
const startMs = 4_000;

/** Members on one machine. A cut loses messages. */
const model = sim.systemModel({
  timing: sim.asynchronous({ medianMs: 0.5, fairMs: 5 }),
  links: sim.links({ loss: 0, fifo: true }),
  clocks: sim.perfectClocks,
});

/** The number of seeds that are tried for one run. About every third one elects the wanted leader. */
const seedsPerRun = 1_000;

/**
 * Simulates the experiment of a real run. The same member leads, so that each role gets the same operations, and the
 * fault begins and ends at the same times. Runs with different numbers differ in their delays and election timeouts.
 */
export function simulateExperiment(experiment: plan.Experiment, real: plan.Observed, number: number): Trial {
  const { heartbeatMs, electionMs } = plan.timing;
  const protocol = etcd({
    heartbeatMs,
    electionMs: [electionMs, 2 * electionMs],
    preVote: experiment.preVote,
  });
  const workload = sim.cleverClients({ clients: plan.clients, protocol: client(experiment, real.endMs) });
  const { leader } = real.leaders.strike!;
  const faults = [faultOf(plan.faults[experiment.fault], leader, real)];
  const runUntil = (timeMs: number, seed: number) =>
    sim.simulate(protocol, {
      nodes: plan.members,
      model,
      workload,
      faults,
      seed,
      until: { timeMs: startMs + timeMs },
    });

  const seeds = Array.from({ length: seedsPerRun }, (_, i) => number * seedsPerRun + i);
  const seed = seeds.find((each) => leadershipAt(runUntil(0, each), 0)?.leader === leader);
  if (seed === undefined) throw new Error(`The simulated cluster never elects ${leader}.`);
  const run = runUntil(real.endMs + plan.timeoutMs, seed);
  if (run.violations[0])
    throw new Error(`With seed ${seed}, the simulation violates "${run.violations[0].property}".`);

  const [start = null, strike = null, heal = null, end = null] = [
    0,
    real.strikeMs,
    real.healMs - 1,
    Infinity,
  ].map((timeMs) => leadershipAt(run, timeMs));
  return {
    history: renameAfterInfo(run.history.map((event) => ({ ...event, at: event.at - 1_000 * startMs }))),
    observed: { ...real, leaders: { start, strike, heal, end } },
  };
}

function faultOf(fault: plan.Fault, leader: plan.Member, { strikeMs, healMs }: plan.Schedule): sim.Fault {
  const cast = plan.castOf(leader);
  const when = { atMs: startMs + strikeMs, forMs: healMs - strikeMs };
  if ("pause" in fault) return sim.pause(cast[fault.pause], when);
  return sim.partition({ groups: [[cast[fault.cut]], fault.from.map((role) => cast[role])] }, when);
}

function leadershipAt(run: sim.Run<Server>, timeMs: number): plan.Leadership | null {
  const { length, events } = run.trace;
  let event = length - 1;
  while (events.at.at(event) > 1_000 * (startMs + timeMs)) event--;
  const claims = run
    .worldAt(event)
    .nodes.flatMap(({ id, state }) =>
      state?.leading ? [{ leader: id as plan.Member, term: state.term }] : [],
    );
  return claims.sort((a, b) => b.term - a.term)[0] ?? null;
}

type Answer = { readonly found?: KeyValue | null; readonly succeeded?: boolean };
type Message =
  | { readonly type: "Request"; readonly id: string; readonly operation: Operation }
  | {
      readonly type: "Reply";
      readonly id: string;
      readonly outcome: "ok" | "fail";
      readonly result: sim.Value;
    };
type State = { readonly n: number; readonly seen: plan.Seen; readonly isWaiting: boolean };

const { send, setTimer, cancelTimer, invoke, complete } = sim.effects<Message, "next" | "timeout">();

/** The client of `etcd/record.ts`, as a protocol. */
function client({ seed, reads }: plan.Experiment, endMs: number) {
  const planned = ({ n, seen }: State, self: string) => plan.nextCall(seed, self, n, seen);
  const goOn = (n: number, seen: plan.Seen, self: string, delayMs = 0) => {
    const state = { n: n + 1, seen, isWaiting: false };
    return [state, setTimer("next", { afterMs: delayMs + planned(state, self).waitMs })] as const;
  };
  return sim.defineProtocol<State, Message, "next" | "timeout">({
    name: "client",
    init: ({ self }) => goOn(0, {}, self, startMs),
    onTimer: {
      next(state, { self, clock }) {
        if (clock >= startMs + endMs) return [state];
        const id = `${self}-${state.n}`;
        const { call } = planned(state, self);
        return [
          { ...state, isWaiting: true },
          invoke(id, call),
          send(plan.memberOf(self), { type: "Request", id, operation: operationOf(call, reads) }),
          setTimer("timeout", { afterMs: plan.timeoutMs }),
        ];
      },
      timeout: ({ n, seen }, { self }) => [
        ...goOn(n, seen, self),
        complete(`${self}-${n}`, "info", "timeout"),
      ],
    },
    onMessage: {
      Request: (state) => [state],
      Reply(state, { id, outcome, result: answer }, { self }) {
        if (!state.isWaiting || id !== `${self}-${state.n}`) return [state];
        const { call } = planned(state, self);
        const result = outcome === "ok" ? resultOf(call, answer as Answer) : answer;
        const seen = outcome === "ok" ? plan.learn(state.seen, call, result) : state.seen;
        return [...goOn(state.n, seen, self), complete(id, outcome, result), cancelTimer("timeout")];
      },
    },
  });
}

function operationOf(call: plan.Call, reads: plan.Experiment["reads"]): Operation {
  const { key } = call;
  if (call.f === "read") return { f: "get", key, serializable: reads === "serializable" };
  if (call.f === "write") return { f: "put", key, value: call.value };
  const compare = [{ key, target: "value", is: "=", than: call.from } as const];
  return { f: "txn", compare, then: [{ f: "put", key, value: call.to }], else: [] };
}

const resultOf = ({ f }: plan.Call, { found, succeeded }: Answer): sim.Value =>
  f === "cas" ? succeeded === true : f === "read" ? (found?.value ?? null) : null;
