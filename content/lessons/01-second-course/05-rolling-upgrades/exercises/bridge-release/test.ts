import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { defineServices, type Service, type ServiceState } from "lightcone/services";
import { delay, type PictureOptions, scripted, simulate, type StateView } from "lightcone/simulation";

const _versions = {
  v1: {
    getPrice: async () => (await load()).price,
    setPrice: async (price: number) => save({ ...(await load()), price }),
  },
  v2: { getPrice, setPrice },
  v3: {
    async getPrice() {
      const { cents } = await load();
      return cents !== undefined && Number.isInteger(cents) ? cents / 100 : undefined;
    },
    setPrice: async (euros: number) =>
      save({ ...(await load()), price: undefined, cents: Math.round(100 * euros) }),
  },
};
type _Name = keyof typeof _versions;

const _server: Service =
  ({ self }) =>
  async (request) => {
    const version = _versions[self as _Name];
    const { f, euros } = await request.json();
    if (f === "get") return Response.json((await version.getPrice()) ?? null);
    await version.setPrice(euros);
    return Response.json("saved");
  };

const _inWords = (euros: unknown) => (euros === null ? "no valid price" : `${JSON.stringify(euros)} euros`);

/** The picture draws only the facts that have changed, so the whole record has to be one fact. */
const _wholeRecord = (row: Row | undefined) =>
  Object.entries({ price: row?.price, cents: row?.cents, allergy: row?.allergy })
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => `${field}: ${value}`)
    .join(", ") || "empty";

const _picture: PictureOptions<ServiceState> & {
  view(state: ServiceState, about: { self: string }): StateView;
} = {
  view: ({ row }, { self }) => ({ role: self === "database" ? _wholeRecord(row) : `version ${self[1]}` }),
  label({ type, request, result }, { operation }) {
    if (type === "Request") return operation?.f === "get" ? "Price?" : `Set ${operation?.euros} euros`;
    if (type === "Reply") return result === "saved" ? "Saved" : _inWords(result ?? null);
    return type === "Answer" ? "answer" : { "GET /row": "load", "PUT /row": "save" }[String(request)];
  },
};

/** Fields of which version 2 has never heard. */
const _otherFields = {
  allergy: "peanuts",
  coupon: "",
  isGift: false,
  driver: null,
  dishes: [{ name: "soup", price: 5 }],
};

/** Versions set prices one after another, and then one reads. The order starts as version 1 has stored it. */
function _play(writes: readonly (readonly [_Name, number])[], reader: _Name) {
  const database = databaseWith({ price: 5, ..._otherFields });
  const steps = [
    ...writes.map(([at, euros]) => ({ at, operation: { f: "set", euros } })),
    { at: reader, operation: { f: "get" } },
  ];
  const run = simulate(
    defineServices(
      { node: (context) => (context.self === "database" ? database : _server)(context) },
      { startDate: "2025-01-15" },
    ),
    {
      nodes: ["database", ...new Set(steps.map(({ at }) => at))],
      model: dataCenter,
      workload: scripted(steps.map((step, i) => ({ ...step, client: "Ann", atMs: 200 * i + 10 }))),
      until: { timeMs: 200 * steps.length },
    },
  ).drawn(_picture);
  const answers = run.history.filter(({ kind }) => kind === "ok");
  return {
    run,
    read: answers.length === steps.length ? (answers.at(-1)!.result ?? null) : null,
    row: run.worldAt(run.metrics.events - 1).nodes[0]!.state!.row,
  };
}

function _reads(reader: _Name, ...writes: (readonly [_Name, number])[]) {
  const { run, read } = _play(writes, reader);
  const euros = writes.at(-1)?.[1] ?? 5;
  const story = writes.map(([writer, price]) => `${writer[1]} sets ${price} euros`).join(", then version ");
  return (
    read === euros ||
    fails(
      `Version ${story || "1 has stored 5 euros"}, but version ${reader[1]} then reads ${_inWords(read)}.`,
      {
        shows: run,
      },
    )
  );
}

/** One message to the database is late, and another version reads as soon as `setPrice` has returned. */
function _readsAtOnce(reader: _Name, nth: number) {
  const v2: Service = () => async () => {
    await setPrice(12);
    return fetch(`http://${reader}/`, { method: "POST", body: JSON.stringify({ f: "get" }) });
  };
  const services: Record<string, Service> = { database: databaseWith({ price: 5 }), v2, [reader]: _server };
  const fleet = defineServices(
    { node: (context) => services[context.self]!(context) },
    { startDate: "2025-01-15" },
  );
  const run = simulate(fleet, {
    nodes: ["database", "v2", reader],
    model: dataCenter,
    faults: [delay("v2", "database", { nth, forMs: 300 })],
    workload: scripted([{ client: "Ann", at: "v2", atMs: 10, operation: { f: "set", euros: 12 } }], {
      patienceMs: 1000,
    }),
    until: { timeMs: 1000 },
  }).drawn(_picture);
  const answer = run.history.find(({ kind }) => kind === "ok");
  if (!answer) return fails("Version 2 tries to set 12, and Ann gets no result.", { shows: run });
  const says = `Version 2 sets 12 euros, but right after setPrice returns, version ${reader[1]} reads ${_inWords(answer.result ?? null)}.`;
  if (answer.result === 12) return true;
  const { events } = run.trace;
  const event = events.state.findLastIndex((_, i) => events.at.at(i) <= answer.at);
  return fails(says, { shows: run, event, reason: _reads(reader, ["v2", 12]) === true ? "late" : "never" });
}

type _Write = readonly [_Name, number];

/** Version 2 saves an order in each state that it can find, with a new price and with the same one, as the backfill does. */
const _pasts: _Write[][] = [
  [],
  [["v2", 12]],
  [
    ["v2", 12],
    ["v1", 8],
  ],
  [
    ["v2", 12],
    ["v1", 0],
  ],
  [
    ["v2", 12],
    ["v3", 8],
  ],
];
const _saves = _pasts.flatMap((past) =>
  [...new Set([past.at(-1)?.[1] ?? 5, 12, 0])].map((euros): _Write[] => [...past, ["v2", euros]]),
);

/** Version 1 is gone before version 3 starts. */
const _readersAfter = (writes: _Write[]): _Name[] =>
  writes.some(([writer]) => writer === "v3") ? ["v2", "v3"] : ["v1", "v2", "v3"];

const _every = (outcomes: ReturnType<typeof _reads>[]) =>
  outcomes.find((outcome) => outcome !== true) ?? true;

/** Version 3 starts only after version 2 has saved the order. A price often returns, or changes by one cent. */
function _pickChanges(pick: Picker) {
  const cents = pick.integer(0, 10 ** 11);
  const pickWrite = (...writers: _Name[]): _Write => [
    pick.oneOf(writers),
    pick.oneOf([cents, cents + 1, 100 * cents, pick.integer(0, 100_000)]) / 100,
  ];
  const writes = pick.list(1, 4, () => pickWrite("v1", "v2"));
  const isUpgraded = pick.oneOf([false, true]);
  if (isUpgraded) writes.push(["v2", writes.at(-1)![1]], ...pick.list(0, 4, () => pickWrite("v3", "v2")));
  const reader = pick.oneOf<_Name>(["v2", isUpgraded ? "v3" : "v1"]);
  return {
    args: [reader, ...writes] as [_Name, ..._Write[]],
    story: "The order starts at 5 euros.",
    check: (outcome: ReturnType<typeof _reads>) => outcome,
  };
}

judge({
  "version 2 reads an order that only version 1 has touched": () => _reads("v2"),
  "version 2 reads its own price": () => _reads("v2", ["v2", 12]),
  "version 1 reads a price that version 2 has set": () => _reads("v1", ["v2", 12]),
  "version 3 reads a price that version 2 has set": () => _reads("v3", ["v2", 12]),
  "version 2 reads a price that version 3 has set": () => _reads("v2", ["v2", 12], ["v3", 7.5]),
  "version 2 reads a price that version 1 has changed after it": () => _reads("v2", ["v2", 12], ["v1", 8]),
  "that also holds if version 1 makes the order free": () => _reads("v2", ["v2", 12], ["v1", 0]),
  "version 3 gets a whole number of cents for 19.99 euros": () => _reads("v3", ["v2", 19.99]),
  "version 2 keeps the other fields": () => {
    const plays = _saves.map((writes) => _play(writes, "v2"));
    for (const [field, value] of Object.entries(_otherFields)) {
      const lost = plays.find(({ row }) => JSON.stringify(row[field]) !== JSON.stringify(value));
      if (!lost) continue;
      if (field === "allergy")
        return fails("Version 2 sets a price, and wipes Ann's allergy from the order.", { shows: lost.run });
      const says = `The order also has the field ${field}: ${JSON.stringify(value)}. Version 2 sets a price, and that field doesn't survive.`;
      return fails(says, { reason: "unknown field", shows: lost.run });
    }
    return true;
  },
  "prices of all sizes pass between the versions unchanged": () =>
    _every(
      [0, 0.01, 0.07, 0.29, 0.35, 1.1, 1234.56, 30_000_000.01].flatMap((euros) => [
        _reads("v1", ["v2", euros]),
        _reads("v3", ["v2", euros]),
        _reads("v2", ["v2", 12], ["v3", euros]),
      ]),
    ),
  "every version reads what version 2 has saved, whichever version saved before it": () =>
    _every(_saves.flatMap((writes) => _readersAfter(writes).map((reader) => _reads(reader, ...writes)))),
  "the price is stored when setPrice returns, even if a message is late": () =>
    _every([1, 2, 3, 4].flatMap((nth) => [_readsAtOnce("v1", nth), _readsAtOnce("v3", nth)])),
  "the last price is read after other series of changes": () =>
    overInputs(_reads, _pickChanges, { count: 40 }),
});
