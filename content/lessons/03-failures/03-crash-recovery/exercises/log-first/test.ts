import { explore } from "lightcone/checkers";
import { fails, judge } from "lightcone/checkers/judge";
import { applyLog, type Bank, bank, noMoneyLost, paidForGood } from "lightcone/protocols/stable-storage";

/** The third payment empties Alice's account. */
const _bank: ReturnType<typeof bank> = {
  ...bank({ pay, recover }, { payments: 3 }),
  view({ bank: { alice, bob, log }, paid }, { self }) {
    if (self !== "A") return { "payments confirmed": paid };
    return {
      role: "the bank",
      balances: `Alice ${alice}, Bob ${bob}`,
      log: log ? `Alice ${log.alice}, Bob ${log.bob}` : "empty",
      total: { value: alice + bob, shouldBe: alice + bob === 30 ? undefined : 30 },
    };
  },
  picture: { clients: ["B"], label: ({ type }) => (type === "Pay" ? "Pay Bob 10" : "Paid") },
};

/** The bank with only one of its properties, so that each property gets its own counterexample. */
const _only = (property: string) => ({ ..._bank, always: { [property]: _bank.always![property]! } });

/** The second crash can happen while the bank recovers from the first one. */
const _twice = { ...tearing, bounds: { crashes: 2 } };

/** The places on the disk that a payment changes at the same time. */
const _placesWritten = () => {
  const before: Bank = { alice: 30, bob: 0, log: null };
  const [after] = pay(before);
  return (["alice", "bob", "log"] as const).filter((place) => after[place] !== before[place]);
};

judge({
  "a payment first writes at most one place": () => {
    const places = _placesWritten();
    const reason = places.includes("log") ? "log and accounts" : "accounts";
    return (
      places.length <= 1 ||
      fails(`pay changes ${places.length} places on the disk at once, and a crash can come between them.`, {
        reason,
      })
    );
  },
  "a payment includes the effect that copies the log to the balances": () =>
    (pay({ alice: 30, bob: 0, log: null }) as readonly unknown[]).includes(applyLog) ||
    fails("The bank never copies the log to the balances.", {
      reason: _placesWritten().length === 0 ? "nothing written" : "not applied",
    }),
  "no money appears or disappears, even if the bank crashes once during a write": () =>
    explore(_only(noMoneyLost), tearing),
  "no money appears or disappears if the bank crashes again during its recovery": () =>
    explore(_only(noMoneyLost), _twice),
  "the bank remembers every payment that it has acknowledged": () => explore(_only(paidForGood), _twice),
});
