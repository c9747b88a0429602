import { explore } from "lightcone/checkers";
import { fails, judge } from "lightcone/checkers/judge";

function _isSafe(readers: number) {
  const { sometimes: _, ...system } = ticketShop(repaired, readers);
  const { verdict } = explore(system, { limits: { states: 1000 * readers * readers } });
  if (verdict.kind === "unknown") return fails("The search finds too many states.", { reason: "no end" });
  if (verdict.kind === "ok") return true;
  const labels = verdict.counterexample.steps.slice(1).map(({ label }) => label);
  return fails(`These steps leave an old price: ${labels.join("; ")}.`, { reason: "stale" });
}

/** A reader misses and fills, and nothing happens in between. */
const _fills = (ticket: Ticket, reader: number) => repaired.mayFill(repaired.onMiss(ticket, reader), reader);

judge({
  "no old price stays in the cache, with one reader": () => _isSafe(1),

  "no old price stays in the cache, with two and with three readers": () => {
    const two = _isSafe(2);
    return two === true ? _isSafe(3) : two;
  },

  "every reader can fill the cache, at the start and after a delete": () => {
    const readers = [0, 1, 2];
    const tickets = [null, ...readers.map((reader) => repaired.onDelete(repaired.onMiss(null, reader)))];
    const refused = readers.find((reader) => tickets.some((ticket) => !_fills(ticket, reader)));
    return (
      refused === undefined ||
      `The cache refuses reader ${refused}, although the price has not changed since its miss.`
    );
  },
});
