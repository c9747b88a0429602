import { fails, judge } from "lightcone/checkers/judge";

type _System = keyof typeof machines;
const _is = (system: _System, right: number) => () => {
  const ordered = machines[system];
  if (ordered === right) return true;
  return ordered > right
    ? fails("You've ordered more servers than this system needs.", { reason: "too many" })
    : fails("You've ordered too few servers for these faults.", { reason: "too few" });
};

judge({
  "a configuration store": _is("a configuration store", 5),
  "a ledger kept by companies": _is("a ledger kept by companies", 4),
  "sensors of an airplane": _is("sensors of an airplane", 4),
  "controllers of an elevator": _is("controllers of an elevator", 3),
  "a key server under attack": _is("a key server under attack", 6),
  "a price service": _is("a price service", 5),
  "a queue on flaky cables": _is("a queue on flaky cables", 3),
});
