import { judge, overInputs, overSeeds, type Picker } from "lightcone/checkers/judge";
import { links, simulate, synchronous, systemModel } from "lightcone/simulation";

const _table: readonly Entry[] = [
  { client: "shop", key: "order 1", cents: 900, result: "receipt 41" },
  { client: "shop", key: "order 2", cents: 500, result: "declined" },
  { client: "shop", key: "order 3", cents: 700, result: null },
  { client: "shop", key: "order 4", cents: 900, result: "receipt 42" },
  { client: "kiosk", key: "order 4", cents: 900, result: "receipt 43" },
  { client: "shop", key: "12", cents: 0, result: "receipt 44" },
  ...Array.from({ length: 120 }, (_, i) => ({
    client: "shop",
    key: `order ${50 + i}`,
    cents: 900,
    result: `receipt ${100 + i}`,
  })),
];

/** Compares the decision on one request with the acceptable ones. */
const _gets = (client: string, key: string, cents: number, ...right: Decision[]) => {
  const decided = decide(_table, { client, key, cents });
  const decision = JSON.stringify(decided);
  if (right.some((one) => JSON.stringify(one) === decision)) return true;
  const known = _table.filter((entry) => entry.key === key);
  const entries = known.map(
    (one) => `${one.cents} cents from ${one.client} (${one.result ?? "still running"})`,
  );
  const action =
    typeof decided === "object" && decided?.replay ? `replay “${decided.replay}”` : `return ${decision}`;
  return `Under the key “${key}”, the table has ${entries.join(" and ") || "nothing"}. Now ${client} sends this key with ${cents} cents, and you ${action}.`;
};
const _every = (...results: (true | string)[]) => results.find((result) => result !== true) ?? true;

/** The decision on a copy of one of many finished payments. */
function _decideOnCopy(number: number, length: number, cents: number) {
  const requestOf = (order: number) => ({ client: "shop", key: `order ${order}`, cents });
  const table = Array.from({ length }, (_, i) =>
    Object.assign(requestOf(i + 1), { result: `receipt ${i + 1}` }),
  );
  return decide(table, requestOf(number));
}

function _pickCopy(pick: Picker) {
  const older = pick.integer(0, 12_000);
  const newer = pick.integer(0, 12_000);
  const cents = pick.integer(1, 100_000_000);
  return {
    args: [older + 1, older + 1 + newer, cents] as const,
    story: `The table has ${older + 1 + newer} finished payments of ${cents} cents, and decide gets a copy of number ${older + 1}.`,
    expected: { replay: `receipt ${older + 1}` },
  };
}

const _rough = {
  nodes: ["shop", "kiosk", "bank"],
  model: systemModel({
    timing: synchronous({ deltaMs: 150 }),
    links: links({ loss: 0.2, duplication: 0.2 }),
  }),
  until: { timeMs: 3000 },
};

/** Two different pairs of client and key give the same text if they are joined with `separator`. */
function _pickLookalikes(pick: Picker) {
  const separator = pick.oneOf(["", ...":/-_ |,.#"]);
  const pairs = ["shop", `shop${separator}1`, "Shop"].flatMap((client) =>
    ["2", `1${separator}2`, "2 ", "", "constructor"].map((key) => ({ client, key })),
  );
  const own = pick.oneOf([pairs[1]!, pick.oneOf(pairs)]);
  const cents = pick.integer(0, 10 ** 10);
  const table = pairs
    .filter((pair) => pair !== own && pick.oneOf([false, true, true]))
    .map(({ client, key }, i): Entry => ({
      client,
      key,
      cents,
      result: pick.oneOf([`receipt ${i + 2}`, null]),
    }));
  const [stored, decision] = pick.oneOf<[Pick<Entry, "cents" | "result"> | null, Decision]>([
    [null, "execute"],
    [{ cents, result: null }, "wait"],
    [{ cents, result: "receipt 1" }, { replay: "receipt 1" }],
    [{ cents: cents + 1, result: "receipt 1" }, "reject"],
  ]);
  if (stored) table.splice(pick.integer(0, table.length), 0, { ...own, ...stored });
  return { args: [table, { ...own, cents }] as const, expected: decision };
}

judge({
  "the shop's payment with a new key is executed, even if another one had the same amount": () =>
    _every(
      ...["order 5", "Order 1", "order1", "refund 1", "012"].map((key) => _gets("shop", key, 900, "execute")),
    ),
  "a slow payment is not executed twice": () =>
    simulate(keyedBank(decide, 150), { nodes: ["shop", "bank"], model: network(), until: { timeMs: 400 } }),
  "a copy of a running request is told to wait": () => _gets("shop", "order 3", 700, "wait"),
  "a copy of a finished request gets the stored result": () =>
    _every(
      _gets("shop", "order 1", 900, { replay: "receipt 41" }),
      _gets("shop", "order 2", 500, { replay: "declined" }),
      _gets("shop", "12", 0, { replay: "receipt 44" }),
      _gets("shop", "order 169", 900, { replay: "receipt 219" }),
    ),
  "a known key with another amount is treated as the client's mistake": () =>
    _every(
      _gets("shop", "order 1", 100, "reject"),
      _gets("shop", "order 3", 100, "reject", "wait"),
      _gets("shop", "order 1", 901, "reject"),
      _gets("shop", "order 1", 0, "reject"),
      _gets("shop", "order 2", 100, "reject"),
      _gets("shop", "12", 100, "reject"),
    ),
  "clients with the same or similar keys each get the right answer": () =>
    _every(
      _gets("kiosk", "order 1", 900, "execute"),
      _gets("kiosk", "order 3", 100, "execute"),
      _gets("shop1", "2", 900, "execute"),
      _gets("shop", "order 4", 900, { replay: "receipt 42" }),
      _gets("kiosk", "order 4", 900, { replay: "receipt 43" }),
    ),
  "no payment is executed twice in 30 runs with lost and repeated messages": () =>
    overSeeds(keyedBank(decide, 150), _rough, { count: 30 }),
  "a copy also gets its result from a table with thousands of entries": () =>
    overInputs(_decideOnCopy, _pickCopy, { count: 30 }),
  "the decision is right among clients and keys that look alike": () =>
    overInputs(decide, _pickLookalikes, { count: 500 }),
});
