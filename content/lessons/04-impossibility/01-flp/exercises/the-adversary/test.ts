import { fails, judge } from "lightcone/checkers/judge";

/** For each step, how long the oldest message has waited, whether or not the rule chooses it. */
const _oldest: number[] = [];
const _longPlay = play((waiting) => {
  _oldest.push(waiting[0]!.waited);
  return nextStep(waiting);
}, 12_000);
const _played = _longPlay.slice(0, 500);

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
  "in a much longer race, no node decides, and no message is left waiting": () => {
    const decided = _longPlay.findIndex(({ leadsTo }) => leadsTo !== "bivalent");
    if (decided >= 0) return fails(`Step ${decided + 1} settles the decision.`, { reason: "settled" });
    const late = _oldest.findIndex((waited) => waited > 10);
    return late < 0 || `Before step ${late + 1}, a message has waited for more than 10 steps.`;
  },
});
