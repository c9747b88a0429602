import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import {
  agreement,
  crashing,
  crashPatterns,
  floodSetRounds,
  playRounds,
  runPattern,
} from "lightcone/protocols/flood-set";

const _cluster = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];

const _flood = (inputs: readonly number[], f: number) => ({
  ...floodSetRounds({ inputs, f, rounds: howMany(f) }),
  send: (
    { W }: { W: readonly number[] },
    _: number,
    { self, peers, cluster }: { self: string; peers: readonly string[]; cluster: readonly string[] },
  ) => peers.map((to) => ({ to, content: tells(inputs[cluster.indexOf(self)]!, W) })),
});

const _four = _cluster.slice(0, 4);

/** A run in which at most this many crashes violate a property; if there is none, a run without crashes. */
const _worst = (crashes: number) => {
  const algorithm = _flood([0, 1, 1, 1], 2);
  const patterns = crashPatterns(_four, { f: crashes, rounds: Math.min(3, algorithm.rounds) });
  const isBad = (pattern: (typeof patterns)[number]) =>
    playRounds(algorithm, _four, crashing(pattern)).violated.length > 0;
  return runPattern(algorithm, _four, patterns.find(isBad) ?? []);
};

/** Why nodes decide differently: they keep a 0 to themselves, or else they have too few rounds. */
function _cause() {
  if (!tells(0, [0]).includes(0)) return "own vote";
  return tells(1, [0, 1]).includes(0) ? "rounds" : "not passed on";
}

const _isAlike = (run: ReturnType<typeof _worst>) => {
  const violated = run.violations[0]?.property;
  if (violated === undefined) return true;
  return fails(`“${violated}” is violated.`, {
    reason: violated === agreement ? _cause() : "other",
    shows: run.drawn({
      narrate({ node, timer, state: { round, inner } }) {
        const decision = inner.decision === null ? "" : `, and decides ${inner.decision}`;
        return (
          timer !== null && `${node} ends round ${round - 1} knowing ${inner.W.join(" and ")}${decision}.`
        );
      },
    }),
    // Without its crash, a node would seem to withhold messages for no reason.
    isSame: ({ violations, options }) =>
      violations[0]?.property === violated && options.faults.length === run.options.faults.length,
  });
};

/** Only A votes 0, and two nodes survive. In each round, one node reaches only the next one, and crashes. */
function _chain(f: number, rounds: number) {
  const nodes = _cluster.slice(0, f + 2);
  return {
    nodes,
    inputs: nodes.map((node) => (node === "A" ? 0 : 1)),
    pattern: nodes
      .slice(0, Math.min(f, rounds))
      .map((node, i) => ({ node, round: i + 1, reaches: [nodes[i + 1]!] })),
  };
}

function _runChain(f: number) {
  const { nodes, inputs, pattern } = _chain(f, howMany(f));
  return runPattern(_flood(inputs, f), nodes, pattern);
}

function _areEnough(rounds: number, f: number) {
  const { nodes, inputs, pattern } = _chain(f, rounds);
  return (
    rounds >= 1 &&
    playRounds(floodSetRounds({ inputs, f, rounds }), nodes, crashing(pattern)).violated.length === 0
  );
}

const _faultLimits = [1, 2, 3, 0, 4, 11, 24];

const _addedRounds = (f: number) => howMany(f) - howMany(f - 1);

/** Runs with that many nodes would take too long, so this compares with small limits, which the runs have tested. */
function _pickLimit(pick: Picker) {
  const f = pick.integer(3, 10_000);
  return {
    args: [f] as const,
    story: `howMany(${f - 1}) is ${howMany(f - 1)}, and howMany(${f}) is ${howMany(f)}.`,
    check: (added: number) =>
      added === _addedRounds(2) || `But from f = 1 to f = 2, the rounds change by ${_addedRounds(2)}.`,
  };
}

judge({
  "all nodes make the same decision if any one of four crashes, at any time": () => _isAlike(_worst(1)),

  "all nodes make the same decision if any two of four crash, at any time": () => _isAlike(_worst(2)),

  "all nodes make the same decision even if three of five crash, one after the other": () =>
    _isAlike(_runChain(3)),

  "if all nodes start with the same value, they decide on it": () =>
    runPattern(_flood([1, 1, 1, 1], 2), _four, []),

  "the nodes send no more messages than necessary": () => {
    const f = _faultLimits.find((limit) => _areEnough(howMany(limit) - 1, limit));
    return (
      f === undefined ||
      fails(`With f = ${f}, the nodes send messages for ${howMany(f)} rounds, but fewer are enough.`, {
        reason: "too many",
      })
    );
  },

  "the rounds are enough for other numbers of crashes, up to 24": () => {
    const f = _faultLimits.find((limit) => !_areEnough(howMany(limit), limit));
    return (
      f === undefined ||
      `howMany(${f}) is ${howMany(f)}, and the nodes can still disagree after that many rounds.`
    );
  },

  "the number of rounds follows the same pattern for any number of crashes": () =>
    overInputs(_addedRounds, _pickLimit),
});
