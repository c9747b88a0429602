import { fails, judge } from "lightcone/checkers/judge";
import { careful, once, open, report } from "lightcone/protocols/shop";
import { crash, duplicate, type Fault } from "lightcone/simulation";

// Deleting one of these settings leaves it as in the starter. The other two are optional, as in right-defaults.ts.
const _settings = {
  ...settings,
  tries: settings.tries ?? 3,
  timeoutMs: settings.timeoutMs ?? 1_000,
  remembersMs: settings.remembersMs ?? 0,
};

const _used = { ...careful, ..._settings };
const _missing = (["tries", "timeoutMs", "remembersMs", "validMs", "looksUpAgain"] as const)
  .filter((name) => !Object.is(settings[name], _used[name]))
  .map((name) => `${name}: ${_used[name]}`);

/** A failure that names the values that are not the answer's own. */
const _fails = (says: string, details: Parameters<typeof fails>[1]) =>
  fails(
    _missing.length === 0
      ? says
      : `${says} Your answer leaves out settings, so the test used { ${_missing.join(", ")} }.`,
    details,
  );

const _days = (count: number, faults: (day: number) => readonly Fault[]) =>
  Array.from({ length: count }, (_, i) =>
    open({ ..._settings, visits: 5 }, { loss: 0.02, seed: i + 1, faults: faults(i + 1) }),
  );
const _ordinary = _days(40, () => []);
const _bad = _days(100, (day) => [
  crash("stock 1", { atMs: 10 * day }),
  duplicate("front", "payment 1", { nth: 1, againAfterMs: 100 * day }),
]);

/** The attacker's best moment comes just after payment has forgotten the order. */
const _wellTimed = _days(5, () => [
  duplicate("front", "payment 1", {
    nth: 1,
    againAfterMs: Math.min(10_000, _settings.remembersMs + 1),
  }),
]);

const _chargedTwice = (days: typeof _bad, outside: Outside) => {
  const day = days.find(({ violations }) => violations.length > 0);
  if (day === undefined) return true;
  const { property } = day.violations[0]!;
  const says =
    property === once
      ? "A repeated charge goes through, and a customer pays twice for one order."
      : `“${property}” is violated.`;
  const picture = shopPicture(_used, outside);
  const view: typeof picture.view = (state, context) => ({
    ...picture.view(state, context),
    ...(state.kind === "payment" &&
      state.charges.length > 0 && { "forgets the order after": `${_used.remembersMs} ms` }),
  });
  return _fails(says, { shows: day.drawn({ ...picture, view }) });
};
/** A charge is a message, so it takes at least 10 ms to arrive. */
const _isEverValid = (settings.validMs ?? Infinity) >= 10;
const _sellsAll = (days: typeof _bad, reason: string) => {
  const bad = days.filter((day) => report(day).sold < 5).length;
  return (
    bad === 0 ||
    _fails(`On ${bad} of ${days.length} days, some orders are not sold.`, {
      reason: _isEverValid ? reason : "too old",
    })
  );
};

judge({
  "no customer is charged twice if messages are lost": () => _chargedTwice(_ordinary, {}),
  "no customer is charged twice if an attacker also repeats charges": () =>
    _chargedTwice([..._bad, ..._wellTimed], { hasAttacker: true }),
  "every order is sold if messages are lost": () => _sellsAll(_ordinary, "not sold"),
  "every order is sold if the inventory also moves": () =>
    _sellsAll(_bad, settings.looksUpAgain === false ? "not found" : "not sold"),

  "95 of 100 completed orders take at most 400 ms": () => {
    const times = _bad.flatMap((day) => report(day).timesMs).sort((a, b) => a - b);
    const slow = times[Math.floor(0.95 * times.length)] ?? Infinity;
    const says =
      slow === Infinity
        ? "No order is ever completed."
        : `One order in twenty takes at least ${Math.round(slow)} ms.`;
    return slow <= 400 || _fails(says, { reason: "slow" });
  },

  "payment remembers an order for at most 5 seconds": () =>
    _settings.remembersMs <= 5_000 || "With your settings, it remembers them for longer.",
});
