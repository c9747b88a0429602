import { fails, judge } from "lightcone/checkers/judge";
import { executionOf } from "lightcone/simulation";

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
    const lastAnswer = executionOf(run).events.findLastIndex(({ kind }) => kind === "message");
    return fails(
      holders === ""
        ? "Neither client gets the lock, but you need both to hold it at once."
        : `The lock goes only to ${holders}, but you need both clients to hold it at once.`,
      {
        reason: holders,
        shows: run,
        event: lastAnswer < 0 ? undefined : lastAnswer,
      },
    );
  },
});
