import { fails, judge } from "lightcone/checkers/judge";
import type { Vote } from "lightcone/protocols/atomic-commit";

type _World = {
  voted: Vote | null;
  accepted: readonly ({ ballot: number; vote: Vote } | null)[];
  chosen: Vote | null;
  story: string;
};
const _groups = [[], [0], [1], [2], [0, 1], [0, 2], [1, 2], [0, 1, 2]];
const _majorities = _groups.filter((group) => group.length >= 2);
const _names = (group: readonly number[]) =>
  group.map((place) => `a${place + 1}`).join(" and ") || "no acceptor";

/** The worlds after a proposal has reached each possible group of acceptors. */
const _proposed = (world: _World, ballot: number, vote: Vote, told: string): _World[] =>
  _groups.map((group) => ({
    voted: world.voted,
    accepted: world.accepted.map((old, place) => (group.includes(place) ? { ballot, vote } : old)),
    chosen: world.chosen ?? (group.length >= 2 ? vote : null),
    story: `${world.story}${told} It reaches ${_names(group)}${group.length >= 2 ? ", so it is chosen" : ""}. `,
  }));

/** Tries ballot 0 and then `ballots`. `mistake` names what is wrong with a proposal, or returns null. */
const _search = (ballots: number[], mistake: (world: _World, vote: Vote) => string | null) => () => {
  const empty: _World = { voted: null, accepted: [null, null, null], chosen: null, story: "" };
  let worlds = [
    ...(["aborted", "prepared"] as const).flatMap((voted) =>
      _proposed({ ...empty, voted }, 0, voted, `The participant votes "${voted}" in ballot 0.`),
    ),
    { ...empty, story: "The participant never votes. " },
  ];
  for (const ballot of ballots) {
    const next = new Map<string, _World>();
    for (const world of worlds)
      for (const asked of _majorities) {
        const vote = propose(asked.map((place) => world.accepted[place] ?? null));
        const told = `The leader of ballot ${ballot} asks ${_names(asked)}, and proposes "${vote}".`;
        const reason = vote === "prepared" || vote === "aborted" ? mistake(world, vote) : "no vote";
        if (reason !== null) return fails(world.story + told, { reason });
        for (const after of ballot !== ballots.at(-1) ? _proposed(world, ballot, vote, told) : []) {
          const key = JSON.stringify([after.voted, after.accepted, after.chosen]);
          if (!next.has(key)) next.set(key, after);
        }
      }
    worlds = [...next.values()];
  }
  return true;
};
const _changes = ({ chosen }: _World, vote: Vote) => (chosen !== null && vote !== chosen ? chosen : null);

judge({
  'a leader proposes "prepared" only if the participant voted yes': _search([1, 2, 3], ({ voted }, vote) =>
    vote === "prepared" && voted !== "prepared" ? "invented" : null,
  ),
  "the first new leader keeps a chosen vote": _search([1], _changes),
  "the leaders of ballots 1, 2 and 3 keep a chosen vote": _search([1, 2, 3], _changes),
  "leaders keep a chosen vote if their ballots are far apart": _search([9, 10, 200], _changes),
});
