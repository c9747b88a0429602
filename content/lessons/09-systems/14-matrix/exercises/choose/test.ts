import { fails, judge } from "lightcone/checkers/judge";
import { attackOn, entryOf, verdictOf, type Setting } from "lightcone/matrix";

const _settings: Record<keyof typeof chosen, Setting> = {
  "a lock service": { timing: "late messages", failures: "crash" },
  "the doors of a train": { timing: "synchronous", failures: "crash" },
  "a register of ships": { timing: "late messages", failures: "signed lies" },
  "the speed of an airplane": { timing: "synchronous", failures: "lies" },
  "a scheduler in a cloud": { timing: "slow nodes", failures: "crash" },
};

const _holds = (system: keyof typeof chosen) => () => {
  const protocol: string = chosen[system];
  const entry = entryOf({ protocol, ..._settings[system], fewer: false });
  if (!entry)
    return entryOf({ protocol, timing: "synchronous", failures: "crash", fewer: false })
      ? fails(`${protocol} needs signatures, and this system has none.`, { reason: "signatures" })
      : fails(`The matrix has no protocol “${protocol}”. Copy a name from its first column.`, {
          reason: "no such protocol",
        });
  const verdict = verdictOf(entry);
  if (verdict.startsWith("holds")) return true;
  const how =
    verdict === "not broken"
      ? "and there is no proof that it works here"
      : `under this attack: ${attackOn(entry).name}`;
  return fails(`For ${protocol} in this system, the matrix says “${verdict}”, ${how}.`, { reason: protocol });
};

judge({
  "a lock service": _holds("a lock service"),
  "the doors of a train": _holds("the doors of a train"),
  "a register of ships": _holds("a register of ships"),
  "the speed of an airplane": _holds("the speed of an airplane"),
  "a scheduler in a cloud": _holds("a scheduler in a cloud"),
});
