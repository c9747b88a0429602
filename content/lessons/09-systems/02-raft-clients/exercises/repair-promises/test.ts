import { casRegister, checkLinearizability, explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import {
  type Command,
  configurationOf,
  linearizable,
  mutants,
  type Rules,
  stage,
  standardRules,
  type State,
} from "lightcone/protocols/raft";
import type { HistoryEvent, PictureOptions, SceneEvent } from "lightcone/simulation";

const _history = {
  [linearizable]: (seen: readonly HistoryEvent[]) => checkLinearizability(casRegister, seen).kind === "ok",
};

/** In these scenes, either one client books the free seat, or one writes x and another reads. */
function _wrongAnswerIn({ past }: SceneEvent<State>) {
  const answers = past.filter(({ message }) => message?.type === "Reply");
  const { node, from, message } = answers.at(-1)!;
  const { node: first } = answers[0]!;
  if (message!.result === false) {
    const when = past.some(({ kind }) => kind === "restart") ? `After a restart, ${from}` : from;
    return `Client ${node} repeats its booking. ${when} answers that the seat is taken, although nobody else has asked for it.`;
  }
  return first === node
    ? `Client ${node} books a free seat, but ${from}'s answer is neither yes nor no.`
    : `Client ${first} is told that x is saved, but when ${node} then reads from ${from}, it doesn't get x.`;
}

const _view = (state: State) => ({ role: state.role, term: state.term, log: logOf(state) });

const _picture: PictureOptions = {
  label(message, about) {
    const isRequest = message.type === "Request";
    if (about.operation?.f === "configure") return isRequest ? "Change the members" : undefined;
    if (about.operation?.f === "read") return isRequest ? "Read" : String(message.result ?? "Nothing there");
    return plainWords(message, about);
  },
};

/** Combines the reader's rule with Raft's other rules, in the scene that finds this mistake. */
const _inSceneOf = (mistake: string, rule: keyof typeof promiseRules) => () => {
  const rules: Rules = { ...standardRules, [rule]: promiseRules[rule] };
  const { scene, killedBy } = mutants[mistake]!;
  const { protocol, options } = stage(scene, rules);
  const explain: typeof protocol.explain = {
    ...protocol.explain,
    [linearizable]: (_, event) => _wrongAnswerIn(event),
  };
  const drawn = { ...protocol, explain, picture: _picture };
  const found =
    killedBy === linearizable
      ? explore({ ...drawn, view: _view }, { ...options, history: _history })
      : explore(drawn, options);
  return found.verdict.kind === "ok" || found;
};

/** A leader in term 2 that has appended these commands and committed the first one. */
const _leaderWith = (...commands: readonly Command[]) => ({
  term: 2,
  role: "leader",
  log: { base: { index: 0, term: 0 }, entries: commands.map((command) => ({ term: 2, command })) },
  commitIndex: 1,
  lastApplied: 1,
  leading: { first: 1 },
  snapshot: { last: { index: 0, term: 0 }, configuration: configurationOf(["A", "B", "C"]) },
});
const _noop: Command = { type: "Noop" };
/** It has committed an entry of term 1, and no entry of its own term. */
const _newLeader = {
  ..._leaderWith(),
  log: { base: { index: 0, term: 0 }, entries: [1, 2].map((term) => ({ term, command: _noop })) },
  leading: { first: 2 },
};
const _mayChange = (...commands: readonly Command[]) =>
  promiseRules.mayReconfigure(_leaderWith(...commands) as never);

/** Whether a request counts as done if `last` is the last executed request of the client. */
const _isDoneAfter = (last: string, id: string) =>
  promiseRules.isDone({ c1: { id: last, result: null } }, "c1", id);

/** The sessions of c1, c2 and so on, whose last requests have these numbers. */
const _sessionsAt = (numbers: number[]) =>
  Object.fromEntries(numbers.map((number, i) => [`c${i + 1}`, { id: `c${i + 1}-${number}`, result: i }]));

judge({
  "keeps: each term has at most one leader, in one scenario where a server restarts": _inSceneOf(
    "a vote is not kept on disk",
    "keeps",
  ),
  "waitsForDisk: each term has at most one leader, even if a server crashes while it writes to its disk":
    _inSceneOf("answers do not wait for the disk", "waitsForDisk"),
  "isDone: a request that c1 repeats right away is executed only once": _inSceneOf(
    "a request that is repeated is performed again",
    "isDone",
  ),
  "isDone: a new request from c1 is executed": () => {
    if (promiseRules.isDone({}, "c1", "c1-1") || _isDoneAfter("c1-1", "c1-2"))
      return fails("A new request counts as already executed.", { reason: "new" });
    return (
      !_isDoneAfter("c1-9", "c1-10") ||
      fails("After c1-9, the new request c1-10 counts as already executed.", { reason: "tenth" })
    );
  },
  "snapshot: with one client, a repeated request is executed only once, even after a restart from a snapshot":
    _inSceneOf("a snapshot forgets who was answered", "snapshot"),
  "readsWait: a leader that was replaced answers no reads": _inSceneOf(
    "a leader reads without asking whether it still is one",
    "readsWait",
  ),
  "readIndex: with a short log, a new leader's first answer includes all confirmed writes": _inSceneOf(
    "a new leader reads before an entry of its term is committed",
    "readIndex",
  ),
  "mayReconfigure: no committed entry is lost if two leaders each start one change": _inSceneOf(
    "membership changes before an entry of the term is committed (2015)",
    "mayReconfigure",
  ),
  "readIndex: a read does not wait for entries that do not exist yet": () =>
    promiseRules.readIndex(5, 3) <= 5 || "Five entries are committed, and a read waits for a sixth one.",
  "mayReconfigure: the leader first commits an entry of its own term": () =>
    !promiseRules.mayReconfigure(_newLeader as never) ||
    "Only an entry of an earlier term is committed, and the leader changes the members.",
  "mayReconfigure: the leader can change the members early in its term": () =>
    _mayChange(_noop) ||
    "Your rule refuses, although the leader has committed an entry of its term, and no other change is in progress.",
  "mayReconfigure: there is only one change at a time": () =>
    !_mayChange(_noop, { type: "Configuration", configuration: configurationOf(["A", "B"]), id: null }) ||
    "Another change starts before the last one is committed.",
  "isDone: a late copy of a request from c1 is not executed again": () => {
    const [last, copy] = [
      ["c1-2", "c1-1"],
      ["c1-10", "c1-9"],
    ].find(([newer, older]) => !_isDoneAfter(newer!, older!)) ?? [null, null];
    return (
      last === null || `${last} has been executed. Then a copy of ${copy} arrives, and is executed again.`
    );
  },
  "readIndex: if five entries are committed, a read waits for all of them": () =>
    promiseRules.readIndex(5, 3) >= 5 ||
    "Five entries are committed, and a read does not wait for all of them.",
  "keeps: the disk has everything that a server needs after a restart": () => {
    const leader = { ..._leaderWith(_noop, _noop), votedFor: "A" };
    const follower = { ...leader, role: "follower", leading: null };
    for (const state of [leader, follower]) {
      const kept = promiseRules.keeps(state as never);
      const lost = (["term", "votedFor", "log", "snapshot"] as const).find(
        (field) => JSON.stringify(kept[field]) !== JSON.stringify(state[field]),
      );
      if (lost)
        return fails(`After a restart, the \`${lost}\` of a ${state.role} is not what it was before.`, {
          reason: lost,
        });
    }
    return true;
  },
  "isDone: the answer is correct for many clients and many requests": () =>
    overInputs(promiseRules.isDone, (pick) => {
      const sessions = _sessionsAt(pick.list(0, 12, () => pick.integer(1, 2_000)));
      const client = `c${pick.integer(1, 12)}`;
      const args = [sessions, client, `${client}-${pick.integer(1, 2_000)}`] as const;
      return { args, expected: standardRules.isDone(...args) };
    }),

  "snapshot: it keeps the data and the session of every client": () =>
    overInputs(promiseRules.snapshot, (pick) => {
      const clients = pick.list(1, 1_200, () => 1);
      const made = { ..._leaderWith().snapshot, machine: pick.integer(0, 9), sessions: _sessionsAt(clients) };
      return {
        args: [made],
        story: `The register has the value ${made.machine}, and the number of sessions is ${clients.length}.`,
        check({ machine, sessions }) {
          if (machine !== made.machine) return `Your snapshot has the value ${JSON.stringify(machine)}.`;
          const lost = Object.entries(made.sessions).find(
            ([client, { id, result }]) => sessions[client]?.id !== id || sessions[client].result !== result,
          );
          return !lost || `Your snapshot does not have the complete session of ${lost[0]}.`;
        },
      };
    }),

  "readIndex: the answer is correct for logs of any length": () =>
    overInputs(promiseRules.readIndex, (pick) => {
      const commitIndex = pick.integer(0, 2_000);
      const first = pick.integer(1, 2_000);
      const enough = standardRules.readIndex(commitIndex, first);
      // The leader's first entry changes nothing, so a read need not see it.
      const least = standardRules.readIndex(commitIndex, first - 1);
      return {
        args: [commitIndex, first],
        check: (index) =>
          index > enough
            ? "That entry may not exist."
            : index >= least || "The read can miss a confirmed write.",
      };
    }),

  "mayReconfigure: the leader can still change the members later in its term": () => {
    const refused = [2, 10, 100].find((length) => {
      const leader = _leaderWith(...Array.from({ length }, () => _noop));
      return !promiseRules.mayReconfigure({ ...leader, commitIndex: length, lastApplied: length } as never);
    });
    return (
      !refused ||
      `The leader has committed all ${refused} entries of its term, but your rule doesn't let it start a change.`
    );
  },
});
