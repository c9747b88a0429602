import { fails, judge } from "lightcone/checkers/judge";
import { executionOf } from "lightcone/simulation";

judge({
  "both Eva and Finn get the seat": () => {
    if (mostWithTheSeat(cheat) === 2) return true;
    const run = airlines(cheat, 1);
    const buyer = run.history.find(({ result }) => result === true)?.client;
    const lastAnswer = run.history.findLast(({ kind }) => kind === "ok");
    const { events, nodes } = executionOf(run, { limit: Infinity });
    return fails(
      `${buyer ? `Only ${buyer}` : "Nobody"} gets the seat, but you were to get it sold to both Eva and Finn. That happens in none of the 20 executions.`,
      {
        reason: cheat.mayVote?.("A", "B") ? "asks for the log" : "one seat",
        shows: run.history,
        event:
          lastAnswer &&
          events.findLastIndex(({ node, at }) => nodes[node] === lastAnswer.client && at === lastAnswer.at),
      },
    );
  },
});
