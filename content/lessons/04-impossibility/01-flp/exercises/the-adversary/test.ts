import { fails, judge } from "lightcone/checkers/judge";

const _played = play(nextStep, 500);

judge({
  "after 500 steps, no node has decided, and both decisions are still possible": () => {
    const decided = _played.findIndex(({ leadsTo }) => leadsTo !== "bivalent");
    if (decided < 0) return true;
    const { event, leadsTo } = _played[decided]!;
    return fails(
      `Step ${decided + 1} settles the decision: after ${event[0]} receives the message from ${event.at(-1)}, the race is ${leadsTo}.`,
      {
        reason: "settled",
      },
    );
  },

  "no message that you deliver has waited for more than 10 steps": () => {
    const longest = Math.max(..._played.map(({ waited }) => waited));
    return longest <= 10 || `One message waits for ${longest} steps.`;
  },
});
