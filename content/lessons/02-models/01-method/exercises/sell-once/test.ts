import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, overSeeds, type Picker } from "lightcone/checkers/judge";
import { asynchronous, type NodeView, synchronous, systemModel } from "lightcone/simulation";

const _slow = systemModel({ timing: synchronous({ deltaMs: 200 }) });
const _crowd = { nodes: ["Office", "Ann", "Bob", "Carl", "Dora", "Emil"], model: _slow };

/** The office of the lesson, which must also remember whom it has sold the seat to. */
const _office = {
  ...officeWith(sell),
  always: {
    ...nightTrain.always,
    "every ticket is in the book": ([office, ...customers]: readonly NodeView<Owner>[]) =>
      customers.every(({ id, state }) => state !== id || office!.state === id),
  },
};

const _names = ["Anna", "Ann", "ann", "Joanna", "Ann Lee", "Änn", "Bob", "Bo", "null", "constructor"];

/** What the book says and what the customer is told, after each order. */
function _sellInTurn(customers: string[]) {
  let book: Owner = null;
  return customers.map((customer) => {
    const [next, answer] = sell(book, customer);
    book = next;
    return { customer, book: next, answer };
  });
}

/** The buyer may get either answer if she orders again. */
function _pickOrders(pick: Picker) {
  const customers = pick.list(1, 300, () => pick.oneOf(_names));
  const [buyer] = customers;
  return {
    args: [customers] as const,
    story: `The orders come from ${customers.map((name) => `"${name}"`).join(", then ")}.`,
    check(sales: ReturnType<typeof _sellInTurn>) {
      if (sales[0]!.answer !== "Ticket") return "The first customer gets no ticket.";
      const other = sales.find(({ customer, answer }) => customer !== buyer && answer === "Ticket");
      if (other) return fails(`"${other.customer}" gets a ticket too.`, { reason: "other name" });
      const slip = sales.find(({ book }) => book !== buyer);
      return !slip || `The book then says ${JSON.stringify(slip.book)}.`;
    },
  };
}

judge({
  "the first customer gets the seat": () => {
    const refused = ["Ann", "Bob", "Carl"].find((customer) => sell(null, customer)[1] !== "Ticket");
    return !refused || `${refused} comes first, but the second item of your result is not "Ticket".`;
  },

  "only the buyer in the book has a ticket, on 1,000 mornings": () =>
    overSeeds(_office, _crowd, { count: 1000 }),

  "only the buyer in the book has a ticket, in every order of events": () =>
    explore(_office, {
      nodes: ["Office", "Ann", "Bob", "Carl"],
      model: systemModel({ timing: asynchronous() }),
    }),

  "the first customer stays the only buyer, however alike the names are": () =>
    overInputs(_sellInTurn, _pickOrders),
});
