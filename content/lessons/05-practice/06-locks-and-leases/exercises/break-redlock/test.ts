import { fails, judge } from "@lightcone/checkers/judge";

judge({
  "the faults are lost messages, crashes and restarts": () =>
    mishaps.every(({ kind }) => ["drop", "crash", "restart", "partition", "heal"].includes(kind)) ||
    "The list contains another kind of fault.",

  "both clients hold the lock at the same time": () => {
    const run = redlock(mishaps);
    if (run.violations.length > 0) return true;
    const worlds = Array.from({ length: run.metrics.events }, (_, event) => run.worldAt(event).nodes);
    const holders = ["c1", "c2"]
      .filter((client) =>
        worlds.some((nodes) => nodes.some(({ id, state }) => id === client && state?.holds)),
      )
      .join(" and then ");
    return fails(
      holders === ""
        ? "No client gets the lock."
        : `The lock goes to ${holders}, and never to both clients at once.`,
      {
        reason: holders,
        shows: run,
      },
    );
  },
});
