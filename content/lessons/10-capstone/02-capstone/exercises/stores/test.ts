import { fails, judge } from "lightcone/checkers/judge";
import type { Row } from "lightcone/protocols/cap-table";
import { cassandra, type Level, scripted } from "lightcone/protocols/cassandra";
import { constant, links, partiallySynchronous, simulate, skew, systemModel } from "lightcone/simulation";

type _Told = { readonly soon: Row; readonly late: Row };
type _Harm = readonly [reason: string, happens: (told: _Told) => boolean, says: (told: _Told) => string];

const _slow: _Harm = [
  "slow",
  ({ soon }) => (soon.readMs ?? Infinity) > 20,
  ({ soon }) => `Every read takes ${soon.readMs} ms, even if nothing fails.`,
];
/**
 * Whether Cassandra forgets that a badge was blocked. The badge was issued at a node whose clock is ahead, and blocked
 * at another one. In the table, all clocks are correct.
 */
const _isForgotten = (consistency: Level) => {
  const change = (from: string | null, to: string) =>
    consistency === "SERIAL"
      ? { f: "cas", key: "badge", from, to }
      : { f: "write", key: "badge", value: to, consistency };
  const { history } = simulate(cassandra(), {
    nodes: 3,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
      links: links({ latency: constant({ ms: 5 }), loss: 0 }),
    }),
    workload: scripted([
      { client: "office", atMs: 10, at: "A", operation: change(null, "valid") },
      { client: "guard", atMs: 110, at: "B", operation: change("valid", "blocked") },
      { client: "door", atMs: 310, at: "C", operation: { f: "read", key: "badge", consistency } },
    ]),
    faults: [skew("A", { atMs: 0, byMs: 1_000, outsideModel: true })],
    until: { timeMs: 500 },
  });
  const told = (who: string) => history.find(({ client, kind }) => client === who && kind === "ok");
  const isBlocked = told("guard") !== undefined && told("guard")!.result !== false;
  return isBlocked && told("door")?.result === "valid";
};

const _isServed = (answer: string) => answer === "fresh" || answer === "stale";

const _suits = (system: keyof typeof chosen, harms: readonly _Harm[]) => () => {
  const name: string = chosen[system];
  const place = atOnce!.findIndex((row) => nameOf(row) === name);
  if (place < 0) return `The table has no row “${name}”. Copy a name from its first column.`;
  const told = { soon: atOnce![place]!, late: later![place]! };
  const harm = harms.find(([, happens]) => happens(told));
  return harm === undefined || fails(harm[2](told), { reason: harm[0] });
};

judge({
  "the doors": _suits("the doors", [
    [
      "nobody is served",
      ({ soon }) => !_isServed(soon.majority.read),
      () => "If two nodes are cut off, the other three do not answer either, and no door opens.",
    ],
    [
      "stale",
      ({ soon, late }) =>
        [soon, late].some(({ majority, minority }) => majority.read === "stale" || minority.read === "stale"),
      () => "A badge is blocked, and a later read still says that it is valid. The door opens.",
    ],
    [
      "forgotten",
      ({ soon }) => soon.store === "Cassandra" && _isForgotten(soon.mode as Level),
      () =>
        "A badge is issued at a node whose clock is ahead, and then blocked at another one. The first write has the later timestamp, so Cassandra keeps it, and the door opens.",
    ],
  ]),
  "the weather": _suits("the weather", [
    [
      "refused",
      ({ soon, late }) => soon.minority.write !== "done" || late.minority.write !== "done",
      () => "If the nearest node is cut off, the station gets no answer, and its line is lost.",
    ],
  ]),
  "the settings": _suits("the settings", [
    [
      "no answer",
      ({ late }) => !_isServed(late.minority.read),
      () => "After three seconds, the web servers that are cut off get no settings, and show no pages.",
    ],
    _slow,
  ]),
  "the prices": _suits("the prices", [
    _slow,
    [
      "old",
      ({ late }) => late.minority.read === "stale",
      () => "After three seconds, a screen that is cut off still shows the old price, and nobody notices.",
    ],
  ]),
});
