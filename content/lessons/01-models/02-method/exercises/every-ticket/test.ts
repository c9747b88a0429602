import { fails, judge } from "@lightcone/checkers/judge";
import { type NodeView, simulate, synchronous, systemModel } from "@lightcone/simulation";

const _slow = systemModel({ timing: synchronous({ deltaMs: 200 }) });
const _nodes = ["Office", "Ann", "Bob", "Carl", "Dora", "Emil"];

/** One morning, watched by a property of book and tickets. */
const _watched = (isWell: typeof isBooked) => (seed: number) => {
  const isFine = ([office, ...customers]: readonly NodeView<Owner>[]) =>
    isWell(
      office!.state,
      customers.filter(({ id, state }) => state === id).map(({ id }) => id),
    );
  const always = { "every ticket is in the book": isFine };
  return simulate({ ...nightTrain, always }, { nodes: _nodes, model: _slow, seed });
};

const _alarm = (run: ReturnType<typeof morning>) => run.violations[0]?.event ?? null;
const _yours = _watched(isBooked);
const _truth = _watched((book, tickets) => tickets.every((customer) => customer === book));

const _mornings = Array.from({ length: 200 }, (_, i) => {
  const seed = i + 1;
  return { seed, expected: _alarm(_truth(seed)), given: _alarm(_yours(seed)) };
});
const _bad = _mornings.filter(({ expected }) => expected !== null);

judge({
  "no alarm on a morning on which all is well": () => {
    const wrong = _mornings.filter(({ expected, given }) => expected === null && given !== null);
    if (wrong.length === 0) return true;
    return fails(`Your property raises an alarm on ${wrong.length} good mornings.`, {
      reason: "false alarm",
      shows: _yours(wrong[0]!.seed),
    });
  },

  "an alarm on every bad morning": () => {
    const missed = _bad.filter(({ given }) => given === null);
    if (missed.length === 0) return true;
    const reason = missed.length === _bad.length ? "silent on all" : "silent on some";
    return fails(
      `Your property raises no alarm on ${missed.length} of ${_bad.length} bad mornings. The picture shows a mistake that it misses.`,
      {
        reason,
        shows: _truth(missed[0]!.seed),
      },
    );
  },

  "the alarm comes as soon as the book does not know of a ticket": () => {
    const late = _bad.find(({ expected, given }) => given !== null && given > expected!);
    return !late || fails("It comes later than it could.", { reason: "late", shows: _truth(late.seed) });
  },
});
