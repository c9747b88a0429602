import { casRegister, checkLinearizability, explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import {
  mutants,
  type Place,
  raft,
  type Rules,
  stage,
  standardRules,
  type State,
} from "lightcone/protocols/raft";
import {
  closedLoop,
  lossy,
  partiallySynchronous,
  randomFaults,
  type SceneEvent,
  simulate,
  systemModel,
} from "lightcone/simulation";

/** The lesson's captions give Raft's reasons, which need not be those of the reader's rules. These give only facts. */
function _narrate({ node, from, before, state, states }: SceneEvent<State>) {
  if (!before || !(node in states)) return undefined;
  const { term, role, votedFor, log, commitIndex } = state;
  if (role === "candidate" && term > before.term) return `${node} asks for votes in term ${term}.`;
  if (role === "leader" && before.role !== "leader")
    return `${node} gets ${from}'s vote, and leads term ${term}.`;
  if (votedFor && (votedFor !== before.votedFor || term > before.term))
    return `${node} votes for ${votedFor}.`;
  const lost = before.log.entries.find((entry, i) => log.entries[i]?.term !== entry.term);
  if (lost) return `After a message from ${from}, ${node} deletes an entry from term ${lost.term}.`;
  if (commitIndex > before.commitIndex) return `${node} commits its log up to index ${commitIndex}.`;
  return (
    log.entries.length > before.log.entries.length && `${node}'s log grows to index ${log.entries.length}.`
  );
}

/** Combines the reader's rule with Raft's other rules, in the scene that finds this mistake. */
const _inSceneOf = (mistake: string, rule: keyof typeof logRules) => () => {
  const rules: Rules = { ...standardRules, [rule]: logRules[rule] };
  const { protocol, options } = stage(mutants[mistake]!.scene, rules);
  const found = explore(pictured(protocol, { narrate: _narrate }), options);
  return found.verdict.kind === "ok" || found;
};

const _nodes = ["A", "B", "C"];
const _model = systemModel({
  timing: partiallySynchronous({ gstMs: 1_500, deltaMs: 10 }),
  links: lossy({ probability: 0.02 }),
});
const _workload = closedLoop({
  clients: 2,
  operations: 5,
  think: { betweenMs: [0, 300] },
  timeoutMs: 300,
  retries: 20,
  mix: [
    { operation: (n: number, client: string) => ({ f: "write", value: `${client} ${n}` }) },
    { operation: { f: "read" } },
  ],
});
/** The problem of the clients in this run, or null if all of them got correct answers. */
const _asked = (seed: number) => {
  const faults = randomFaults({ nodes: _nodes, model: _model, seed, count: 8, withinMs: 1_500 });
  const protocol = raft({}, { ...standardRules, ...logRules });
  const options = {
    nodes: _nodes,
    model: _model,
    workload: _workload,
    faults,
    seed,
    until: { timeMs: 4_000 },
  };
  const { history } = simulate(protocol, { ...options, trace: false });
  if (checkLinearizability(casRegister, history).kind !== "ok") return "gets a wrong answer";
  return history.filter(({ kind }) => kind === "ok").length < 10 ? "gets no answer" : null;
};

/** All logs of up to three entries in up to three terms. The terms never decrease. */
const _terms = (from: number, most: number): number[][] =>
  most === 0
    ? [[]]
    : [
        [],
        ...[1, 2, 3]
          .filter((term) => term >= from)
          .flatMap((term) => _terms(term, most - 1).map((rest) => [term, ...rest])),
      ];
const _entries = (terms: readonly number[], after: number) =>
  terms.map(
    (term, i) => ({ term, command: { type: "Write", value: `${after + i + 1} of term ${term}` } }) as never,
  );
const _logs = _terms(1, 3).map((terms) => ({
  terms,
  log: { base: { index: 0, term: 0 }, entries: _entries(terms, 0) },
}));

/** Whether Raft can produce these two logs: after a conflict, they never have an entry in common again (section 5.3). */
const _canMeet = (own: readonly number[], sent: readonly number[]) => {
  const conflict = sent.findIndex((term, i) => own[i] !== term);
  return conflict < 0 || sent.every((term, i) => i < conflict || own[i] !== term);
};

const _messageInWords = (terms: number[], after: number, sent: number[]) =>
  `The terms in the log are: ${terms.join(", ") || "none"}. The leader sends entries to put after index ${after}, with the terms: ${sent.join(", ") || "none"}.`;

const _listTerms = (entries: readonly { readonly term: number }[]) =>
  entries.map(({ term }) => term).join(", ") || "none";

/** A log and a message for which the rule returns a wrong log; null if there are none. */
const _mergedWrongly = () => {
  for (const { terms, log } of _logs)
    for (let after = 0; after <= terms.length; after++)
      for (const sent of _terms(terms[after - 1] ?? 1, 3)) {
        if (!_canMeet(terms.slice(after), sent)) continue;
        const entries = _entries(sent, after);
        const [yours, rafts] = [logRules, standardRules].map(
          ({ merge }) => merge(log, after, entries).entries,
        );
        if (JSON.stringify(yours) !== JSON.stringify(rafts))
          return {
            says: `${_messageInWords(terms, after, sent)} Your log then has the terms: ${_listTerms(yours!)}. It should have: ${_listTerms(rafts!)}.`,
            reason: ["too little", "others", "too much"][1 + Math.sign(yours!.length - rafts!.length)]!,
          };
      }
  return null;
};
/** How the two logs differ. */
const _kindOf = ({ candidate, own }: { readonly candidate: Place; readonly own: Place }) => {
  if (candidate.term !== own.term) return candidate.term > own.term ? "later term" : "earlier term";
  return candidate.index < own.index ? "shorter" : "as long";
};
/** The rule that keeps clients from getting answers. */
const _whySilent = () => {
  const { mayVote, mayCommit, stepsDown } = logRules;
  if (!mayVote(null, "B")) return "nobody votes";
  if (!mayCommit(2, 2)) return "nothing is committed";
  return stepsDown(2, { term: 2, leading: {} } as never) ? "nobody leads for long" : "gets no answer";
};
const _ends = [1, 2, 3].flatMap((term) => [1, 2, 3].map((index) => ({ term, index })));

judge({
  "mayVote: each term has at most one leader": _inSceneOf("a server votes twice", "mayVote"),
  "isUpToDate: a new leader has all committed entries, in one scenario with logs that end in different terms":
    _inSceneOf("the longer log wins, whatever its terms", "isUpToDate"),
  "stepsDown: a leader stops when there is a later term": _inSceneOf(
    "a leader does not step down",
    "stepsDown",
  ),
  "merge: the first entry that conflicts with the leader's log is deleted": _inSceneOf(
    "conflicting entries are kept",
    "merge",
  ),
  "merge: an old message deletes nothing": _inSceneOf("an old message truncates the log", "merge"),
  "toCommit: with short logs, a follower commits no entry that may differ from the leader's": _inSceneOf(
    "a follower commits more than the leader has shown it",
    "toCommit",
  ),
  "toCommit: with short logs, a follower commits nothing before the leader has committed it": _inSceneOf(
    "a follower applies what is not committed",
    "toCommit",
  ),
  "mayCommit: committed entries are not lost (figure 8)": _inSceneOf(
    "an old entry is committed by counting (Figure 8)",
    "mayCommit",
  ),
  "isUpToDate: the answer is correct for logs up to index 3 and term 3": () => {
    const pairs = _ends.flatMap((candidate) => _ends.map((own) => ({ candidate, own })));
    const wrong = pairs.find(
      ({ candidate, own }) =>
        logRules.isUpToDate(candidate, own) !== standardRules.isUpToDate(candidate, own),
    );
    if (!wrong) return true;
    const { candidate, own } = wrong;
    return fails(
      `The candidate's last entry has index ${candidate.index} and term ${candidate.term}. The voter's has index ${own.index} and term ${own.term}. Your rule returns ${logRules.isUpToDate(candidate, own)}.`,
      { reason: _kindOf(wrong) },
    );
  },
  "merge: the follower deletes only conflicting entries, and adds all new ones": () => {
    const wrong = _mergedWrongly();
    return wrong === null || fails(wrong.says, { reason: wrong.reason });
  },
  "all rules together: clients get correct answers, in 15 executions with faults": () => {
    const wrong = Array.from({ length: 15 }, (_, i) => _asked(i + 1)).filter((what) => what !== null);
    return (
      wrong.length === 0 ||
      fails(`In ${wrong.length} of 15 executions, a client ${wrong[0]}.`, {
        reason: wrong[0] === "gets no answer" ? _whySilent() : wrong[0]!,
      })
    );
  },
  "isUpToDate: the answer is correct for logs of any length, in any term": () =>
    overInputs(logRules.isUpToDate, (pick) => {
      const place = (term: number) => ({ term, index: pick.integer(1, 10_000_000) });
      const own = place(pick.integer(1, 200));
      const candidate = place(pick.oneOf([own.term, own.term + 1, pick.integer(1, 200)]));
      return { args: [candidate, own], expected: standardRules.isUpToDate(candidate, own) };
    }),

  "stepsDown: the answer is correct for any role and any two terms": () =>
    overInputs(logRules.stepsDown, (pick) => {
      const role = pick.oneOf(["follower", "candidate", "leader"]);
      const term = pick.integer(1, 200);
      const heardTerm = pick.integer(1, 200);
      const state = { role, term, leading: role === "leader" ? {} : null } as never;
      return {
        args: [heardTerm, state],
        story: `The rule is asked about a ${role} in term ${term} that hears of term ${heardTerm}.`,
        expected: standardRules.stepsDown(heardTerm, state),
      };
    }),

  "merge: the result is correct for logs of any length": () =>
    overInputs(logRules.merge, (pick) => {
      const term = pick.integer(2, 12);
      const shared = pick.list(0, 150, () => term - 1);
      const [ownTerm, leadersTerm] = pick.shuffled([term, term + 1]);
      const own = [...shared, ...pick.list(0, 150, () => ownTerm!)];
      const leaders = [...shared, ...pick.list(0, 150, () => leadersTerm!)];
      const after = pick.integer(0, shared.length);
      const sent = leaders.slice(after, pick.integer(after, leaders.length));
      const args = [
        { base: { index: 0, term: 0 }, entries: _entries(own, 0) },
        after,
        _entries(sent, after),
      ] as const;
      return {
        args,
        story: _messageInWords(own, after, sent),
        check: ({ entries }) =>
          JSON.stringify(entries) === JSON.stringify(standardRules.merge(...args).entries) ||
          `Your log then has the terms: ${_listTerms(entries)}.`,
      };
    }),

  "toCommit: a follower commits safely, and keeps up with its leader": () =>
    overInputs(logRules.toCommit, (pick) => {
      const args = [pick.integer(0, 2_000), pick.integer(0, 2_000)] as const;
      const safe = standardRules.toCommit(...args);
      return {
        args,
        check(index) {
          if (!(index <= safe)) return "The follower cannot know that its log is committed that far.";
          // A follower that is still catching up may wait.
          return (
            index === safe || safe < args[0] || "The follower has a committed entry that it does not commit."
          );
        },
      };
    }),

  "mayCommit: the answer is correct in any term": () =>
    overInputs(logRules.mayCommit, (pick) => {
      const entryTerm = pick.integer(1, 200);
      // For consecutive terms, either answer is safe.
      const term = entryTerm + pick.oneOf([0, pick.integer(2, 200)]);
      return { args: [entryTerm, term], expected: standardRules.mayCommit(entryTerm, term) };
    }),
});
