import { explore } from "lightcone/checkers";
import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { mutants, raft, type Rules, type State, stage } from "lightcone/protocols/raft";
import {
  closedLoop,
  constant,
  crashRecovery,
  type HistoryEvent,
  links,
  type NodeView,
  partiallySynchronous,
  partition,
  type PictureOptions,
  randomFaults,
  type Run,
  type SceneEvent,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _falseAlarm = (name: string) => `Your invariant “${name}” is false in this run of the correct Raft`;

/** Adds the two situations that most often surprise readers. */
const _explain =
  (name: string) =>
  (nodes: readonly NodeView<State>[], { node, before, state }: SceneEvent<State>) => {
    const leaders = nodes.filter((each) => each.up && each.state.leading);
    if (name in invariants && leaders.length > 1)
      return `${_falseAlarm(name)}, when ${leaders.map((each) => `${each.id} leads term ${each.state.term}`).join(" and ")}.`;
    const deletes =
      name in onEachStep && before?.log.entries.some(({ term }, i) => state.log.entries[i]?.term !== term);
    return deletes ? `${_falseAlarm(name)}, when ${node} deletes an entry.` : `${_falseAlarm(name)}.`;
  };

const _names = Object.keys({ ...invariants, ...onEachStep, ...clientsSaw });
const _label: PictureOptions["label"] = (message, about) =>
  about.operation ? undefined : plainWords(message, about);
const _words = {
  explain: Object.fromEntries(_names.map((name) => [name, _explain(name)])),
  picture: { label: _label },
};

/** Checks only the reader's invariants. A crash may delete entries that were not on the disk yet, so restarts are not checked. */
const _asked = {
  ..._words,
  always: invariants,
  onStep: Object.fromEntries(
    Object.entries(onEachStep).map(([name, holds]) => [
      name,
      (before: State, { kind }: { readonly kind: string }, after: State) =>
        kind === "restart" || holds(before, after),
    ]),
  ),
  monitors: {},
  sometimes: {},
};
/** A log no longer has the entries that are in a snapshot. So in scenes with snapshots, only the history is checked. */
const _onlyClients = { ..._words, always: {}, onStep: {}, monitors: {}, sometimes: {} };

/** Partial-order reduction costs more than it saves, except in these two large scenes. */
const _isLarge = (mistake: string) => mistake === _members[0] || mistake === _clients[0];

/** Nobody sees the counterexample of a broken version, so it may be long. A depth-first search finds one much sooner. */
const _in = (mistake: string, rules?: Rules) => {
  const { scene } = mutants[mistake]!;
  const { protocol, options } = stage(scene, rules);
  const isOfRegister = scene.workload && !_members.includes(mistake);
  return explore(
    { ...protocol, ...(scene.options?.compactAfter ? _onlyClients : _asked) },
    {
      ...options,
      ...(isOfRegister ? { history: clientsSaw } : {}),
      strategy: rules ? "depth-first" : "breadth-first",
      partialOrder: _isLarge(mistake),
    },
  );
};

const _votes = ["a server votes twice", "a vote is not kept on disk", "answers do not wait for the disk"];
const _copies = ["conflicting entries are kept", "a follower commits more than the leader has shown it"];
const _leaders = [
  "the longer log wins, whatever its terms",
  "an old entry is committed by counting (Figure 8)",
  "an old message truncates the log",
  "a follower applies what is not committed",
];
const _members = ["membership changes before an entry of the term is committed (2015)"];
const _steps = ["a leader does not step down"];
const _clients = [
  "a leader reads without asking whether it still is one",
  "a new leader reads before an entry of its term is committed",
  "a request that is repeated is performed again",
  "a snapshot forgets who was answered",
];

const _finds = (mistakes: readonly string[]) => () => {
  const missed = mistakes.filter((name) => _in(name, mutants[name]!.rules).verdict.kind === "ok");
  return missed.length === 0 || `None of your invariants notices if ${missed.join("; or if ")}.`;
};

const _falseOf = (history: readonly HistoryEvent[]) =>
  Object.entries(clientsSaw).find(([, holds]) => !holds(history))?.[0];

const _nodes = ["A", "B", "C"];
const _model = systemModel({
  timing: partiallySynchronous({ gstMs: 1_500, deltaMs: 10 }),
  failures: crashRecovery({ f: 1 }),
});
const _workload = closedLoop({
  clients: 1,
  operations: 8,
  timeoutMs: 300,
  retries: 9,
  mix: [{ operation: (value: number) => ({ f: "write", value }) }],
});

/** A leads and is cut off for a while. The others elect another leader, and A learns this after the partition. */
const _deposed = () =>
  simulate(
    { ...raft({ preVote: true }), ..._asked },
    {
      nodes: _nodes,
      model: systemModel({
        timing: partiallySynchronous({ gstMs: 10_000, deltaMs: 10 }),
        links: links({ latency: constant({ ms: 2 }) }),
      }),
      workload: closedLoop({
        clients: 2,
        operations: 14,
        think: { afterMs: 40 },
        timeoutMs: 60,
        retries: 9,
        mix: [{ operation: (value: number) => ({ f: "write", value }) }],
      }),
      faults: [partition({ groups: [["A"], ["B", "C"]] }, { atMs: 400, forMs: 500 })],
      seed: 32,
      until: { timeMs: 1_100 },
    },
  );

/** What Raft did when the invariant became false. Raft is allowed to do this. */
const _allowedIn = (run: Run<State>, { property, event }: Run["violations"][number]) => {
  const [before, now] = [event - 1, event].map((at) =>
    run.worldAt(at).nodes.flatMap(({ state }) => (state ? [state] : [])),
  );
  const lacks = (one: State, terms: readonly { readonly term: number }[]) =>
    terms.some(({ term }, i) => one.log.entries[i]?.term !== term);
  if (!(property in invariants))
    return now!.some((state, i) => lacks(state, before![i]!.log.entries)) ? "a log loses entries" : "a step";
  const leaders = now!.filter(({ leading }) => leading);
  if (leaders.length < 2) return "news takes time";
  const committed = now!.map(({ log, commitIndex }) => log.entries.slice(0, commitIndex));
  return leaders.some((leader) => committed.some((entries) => lacks(leader, entries)))
    ? "an old leader lacks entries"
    : "two lead";
};

judge({
  deposed: {
    sentence: "your invariants are true in the correct Raft if a leader is cut off and replaced",
    check() {
      const run = _deposed();
      const [violation] = run.violations;
      if (!violation) return true;
      return fails(`“${violation.property}” is violated.`, {
        reason: _allowedIn(run, violation),
        shows: run as Run,
      });
    },
  },
  "your invariants are true in the correct Raft, in every order of events in fifteen situations"() {
    for (const mistake of [..._votes, ..._copies, ..._leaders, ..._members, ..._steps, ..._clients]) {
      const found = _in(mistake);
      if (found.verdict.kind !== "ok") return found;
    }
    return true;
  },
  "your invariants are true in the correct Raft, in 15 executions with faults": () =>
    overSeeds(
      { ...raft(), ..._asked },
      { nodes: _nodes, model: _model, workload: _workload, until: { timeMs: 2_500 } },
      {
        count: 15,
        wrong({ violations, history }) {
          const name = violations[0]?.property ?? _falseOf(history);
          return name === undefined ? null : fails(_falseAlarm(name), { reason: `“${name}” is violated` });
        },
        vary: (seed) => ({
          faults: randomFaults({ nodes: _nodes, model: _model, seed, count: 8, withinMs: 1_500 }),
        }),
      },
    ),
  "they find three mistakes in votes": _finds(_votes),
  "they find two mistakes in the logs of followers": _finds(_copies),
  "they find five mistakes that leave a leader without a committed entry": _finds([..._leaders, ..._members]),
  "they find a leader that deletes entries": _finds(_steps),
  "they find four mistakes that are visible only to clients": _finds(_clients),
});
