import { checkLinearizability, register } from "lightcone/checkers";
import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { confirmed, type Pending } from "lightcone/protocols/abd";
import {
  asynchronous,
  closedLoop,
  executionOf,
  links,
  partition,
  type Run,
  systemModel,
  uniform,
} from "lightcone/simulation";

const _clients = ["Ann", "Bob", "Cem"];
/** No two writes have the same house number. */
const _writes = (n: number, client: string) => ({ f: "write", value: 10 * _clients.indexOf(client) + n });
const _options = {
  nodes: 3,
  model: systemModel({ timing: asynchronous(), links: links({ latency: uniform({ betweenMs: [1, 20] }) }) }),
  workload: closedLoop({
    clients: _clients,
    operations: 6,
    think: { betweenMs: [0, 30] },
    mix: [{ operation: _writes }, { operation: { f: "read" } }],
  }),
};

/** C is cut off for a while, at a different moment for each seed. */
const _vary = (seed: number) => ({
  faults: [partition({ groups: [["A", "B"], ["C"]] }, { atMs: 20 + ((seed * 7) % 100), forMs: 300 })],
});

function _lieIn(run: Run) {
  const history = confirmed(run.history);
  const verdict = checkLinearizability(register, history);
  if (verdict.kind !== "illegal") return null;
  return fails("the answers without a label are not linearizable", {
    reason: _lie,
    checked: { history, verdict },
  });
}

/** The last event at which the node that is cut off could have answered in time. */
function _lastStepOfC(run: Run, until: number) {
  const { events, nodes } = executionOf(run);
  return events.findLastIndex(({ node, at }) => nodes[node] === "C" && at <= until);
}

/** Describes the first request that is not answered within 150 ms. */
function _lateIn(run: Run) {
  const { history } = run;
  const isAnswered = ({ id, at }: Run["history"][number]) =>
    history.some((end) => end.id === id && end.kind !== "invoke" && end.at - at <= 150_000);
  const late = history.find((event) => event.kind === "invoke" && !isAnswered(event));
  if (!late) return null;
  const { f } = late.operation as { f: string };
  return fails(
    `${late.client} asks for a ${f} at ${Math.round(late.at / 1000)} ms, and is still waiting when the limit of 150 ms is up`,
    {
      reason: "a client waits longer than 150 ms",
      event: run.options.trace ? _lastStepOfC(run, late.at + 150_000) : undefined,
    },
  );
}

const _pending = (f: "read" | "write", phase: "query" | "store"): Pending => ({
  f,
  phase,
  answered: ["C"],
  tag: { number: 0, writer: "" },
  value: null,
});

/** The kind of answer that can be wrong. */
const _lie = rule(_pending("write", "store")) === "refuse" ? "refused" : "guessed";

judge({
  "all answers without a label are linearizable, in 150 executions": () =>
    overSeeds(registerWith(rule), _options, {
      count: 150,
      vary: _vary,
      wrong: (run) => _lieIn(run as Run),
    }),

  "no client waits longer than 150 ms": () =>
    overSeeds(registerWith(rule), _options, {
      count: 50,
      vary: _vary,
      wrong: (run) => _lateIn(run as Run),
    }),

  "a read without a majority never returns an unlabeled value": () =>
    (["query", "store"] as const).every((phase) => rule(_pending("read", phase)) !== "guess") ||
    "A read without a majority returns a value without a label.",

  "a write that certainly has not happened is refused": () =>
    rule(_pending("write", "query")) === "refuse" ||
    fails(
      "A write is still in its query phase, so no other node has its value, but your rule doesn't refuse it.",
      {
        reason: rule(_pending("write", "query")),
      },
    ),

  "a write that may still take effect gets an answer that says so": () => {
    const action = rule(_pending("write", "store"));
    return action === "label" || `For a write in the phase "store", your rule returns "${action}".`;
  },
});
