import { explore } from "lightcone/checkers";
import { judge } from "lightcone/checkers/judge";

const _words = ({ database, cache, ticket, writer, readers }: TicketShop) =>
  `database ${database}, cache ${cache}, ticket ${ticket}, writer "${writer}", readers [${readers.join(", ")}]`;

function _isTrue(readers: number, changes: number) {
  const { verdict } = explore({ ...ticketShop(latestReader, readers, changes), always: { invariant } });
  if (verdict.kind !== "illegal") return true;
  return `It is false in this reachable state: ${_words(verdict.counterexample.steps.at(-1)!.state)}.`;
}

/** The same state with more readers. The last one takes the place of the second one. */
const _widened = (s: TicketShop, readers: number): TicketShop => ({
  ...s,
  ticket: s.ticket === 1 ? readers - 1 : s.ticket,
  readers: [s.readers[0]!, ...Array<"idle">(readers - 2).fill("idle"), s.readers[1]!],
});

const _shops = [2, 3, 12].flatMap((readers) => allShops().map((s) => _widened(s, readers)));

judge({
  "the statement is true in every reachable state": () => {
    const small = _isTrue(2, 10);
    return small === true ? _isTrue(3, 1) : small;
  },

  "the statement implies that no old price stays in the cache": () => {
    const bad = _shops.find((s) => invariant(s) && !isFresh(s));
    return !bad || `It allows this state: ${_words(bad)}.`;
  },

  "with small prices, every step preserves the statement": () => {
    for (const before of _shops.filter((s) => invariant(s))) {
      const step = smallShop.next(before).find(({ state }) => !invariant(state));
      if (step) return `It allows the state ${_words(before)}. After the step "${step.label}", it is false.`;
    }
    return true;
  },
});
