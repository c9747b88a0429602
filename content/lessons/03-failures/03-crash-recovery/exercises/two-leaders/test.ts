import { fails, judge } from "lightcone/checkers/judge";
import { election } from "lightcone/protocols/stable-storage";
import { simulate } from "lightcone/simulation";

const _run = simulate(election({ writesFirst: false }), {
  nodes: 3,
  model: steady,
  faults: accidents,
  until: { timeMs: 365 },
}).drawn({
  label: ({ type }) => (type === "Vote" ? "yes" : "vote for me"),
  narrate({ kind, node, from, message, sent, state, timeMs }) {
    const now = `At ${Math.round(timeMs)} ms, ${node}`;
    const vote = state.votedFor ? `its vote for ${state.votedFor}` : "no vote";
    if (kind === "timer") return `${now} runs for leader in term ${state.term}.`;
    if (kind === "sync") return `${now} finishes a write to its disk.`;
    if (kind === "crash") return `${now} crashes.`;
    if (kind === "restart") return `${now} restarts, and finds ${vote} on its disk.`;
    if (message?.type === "Vote") return `${now} gets ${from}'s vote.`;
    if (message === null) return undefined;
    return sent.length > 0
      ? `${now} votes for ${from} in term ${state.term}.`
      : `${now} refuses ${from}. It remembers ${vote} in term ${state.term}.`;
  },
});

/** The nodes that lead at the end of the run, and their terms. */
const _leaders = _run
  .worldAt(_run.metrics.events - 1)
  .nodes.flatMap(({ id, state }) => (state && state.votes.length >= 2 ? [{ id, term: state.term }] : []));

judge({
  "two nodes lead in term 1": () => {
    if (_run.violations.length > 0) return true;
    const leading = _leaders.map(({ id, term }) => `${id} leads in term ${term}`).join(", and ");
    return fails(
      `You were to get two leaders in term 1, but that never happens. In the end, ${leading || "no node leads"}.`,
      {
        reason: leading,
        shows: _run,
      },
    );
  },

  "if you get two leaders in term 1, it takes at most 15 events": () => {
    const events = (_run.violations[0]?.event ?? 0) + 1;
    return events <= 15 || `It takes ${events} events.`;
  },
});
