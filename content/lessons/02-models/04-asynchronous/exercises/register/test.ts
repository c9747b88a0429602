import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { checkLinearizability, classify, register } from "lightcone/checkers";
import { abd, readersAndWriters, slowNews, standardRules } from "lightcone/protocols/abd";
import { asynchronous, crash, crashStop, type HistoryEvent, systemModel } from "lightcone/simulation";

/** The writer c1 numbers its values, from "c1 1" on. */
const _pictureOf = (value: unknown) =>
  value === null ? "no picture" : String(value).replace("c1", "picture");

const _register: ReturnType<typeof abd> = {
  ...abd({ writer: "A", writesBack: readsWriteBack }, { ...standardRules, isEnough }),
  view: ({ value }) => ({ role: `has ${_pictureOf(value)}` }),
  picture: {
    label({ type, value, result }, { operation }) {
      const isWrite = operation?.f === "write";
      if (type === "Request") return isWrite ? `Save ${_pictureOf(operation.value)}` : "Which picture?";
      if (type === "Reply") return isWrite ? "Saved" : _pictureOf(result);
      return (
        { Store: `store ${_pictureOf(value)}`, Stored: "stored", Query: "which one?" }[type] ??
        `I have ${_pictureOf(value)}`
      );
    },
  },
};
const _options = {
  nodes: 3,
  model: systemModel({ timing: asynchronous({ medianMs: 20 }), failures: crashStop({ f: 1 }) }),
  workload: readersAndWriters({ writers: 1, readers: 3, operations: 4 }),
  until: { timeMs: 3_600_000 },
};

const _isFresh = (history: readonly HistoryEvent[]) =>
  classify(history, { specification: register }).some(
    ({ model, finding }) => model === "regular register" && finding.kind === "holds",
  );
/** A failure that names the first answer that a single variable could not have given; null if there is none. */
function _wrongAnswer(history: readonly HistoryEvent[], says: string) {
  const verdict = checkLinearizability(register, history);
  return verdict.kind === "ok" ? null : fails(says, { checked: { history, verdict } });
}
const _ended = (history: readonly HistoryEvent[]) => history.filter(({ kind }) => kind === "ok").length;

judge({
  "two of three answers are enough, whichever nodes they come from": () => {
    const cluster = ["A", "B", "C"];
    const missed = cluster.find(
      (node) =>
        !isEnough(
          cluster.filter((other) => other !== node),
          cluster,
        ),
    );
    return !missed || `If ${missed} has crashed, clients wait forever.`;
  },

  "a read finds every value that was written before it started, in 200 runs": () =>
    overSeeds(_register, _options, {
      count: 200,
      wrong: ({ history }) =>
        _isFresh(history) ? null : _wrongAnswer(history, "a read returns a value that had been overwritten"),
    }),

  "it behaves like a single variable, in one run where the messages with a new value are slow": () => {
    // The history alone is judged, so the protocol's own monitors are left out.
    const run = slowNews({ ..._register, monitors: {} });
    const checked = { history: run.history, verdict: checkLinearizability(register, run.history) };
    if (checked.verdict.kind !== "illegal") return checked;
    return fails("A read returns a value that is out of date.", {
      reason: "not linearizable",
      shows: run,
      checked,
    });
  },

  "it behaves like a single variable, in 200 runs": () =>
    overSeeds(_register, _options, {
      count: 200,
      wrong: ({ history }) =>
        _wrongAnswer(history, "no order of the operations explains what the clients saw"),
    }),

  "all reads and writes end, although C has crashed": () =>
    overSeeds(
      _register,
      { ..._options, faults: [crash("C", { atMs: 1 })] },
      {
        count: 50,
        wrong: ({ history }) =>
          _ended(history) >= 8
            ? null
            : fails("C has crashed, and clients wait forever although A and B are running.", {
                reason: "clients wait forever",
              }),
      },
    ),
});
