import { explore } from "lightcone/checkers";
import { judge, overSeeds } from "lightcone/checkers/judge";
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
});
