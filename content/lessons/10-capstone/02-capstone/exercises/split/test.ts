import { fails, judge } from "lightcone/checkers/judge";
import { executionOf } from "lightcone/simulation";

const _run = theater(split);
const [, _b] = _run.worldAt(_run.metrics.events - 1).nodes;
const _seats = _run.history.flatMap(({ kind, result }) => (kind === "ok" ? [String(result)] : []));
const _crash = executionOf(_run).events.findIndex(({ kind }) => kind === "crash");

judge({
  "both servers stay up": () =>
    split.every(({ kind }) => kind !== "crash" && kind !== "cutShort") ||
    fails("You crash a server, but both must stay up.", _crash < 0 ? {} : { shows: _run, event: _crash }),

  "a seat is sold twice": () =>
    new Set(_seats).size < _seats.length ||
    fails(
      `The theater sells ${_seats.length} of its seats, each only once, but you were to make it sell one twice.`,
      {
        reason: _b!.state?.sells ? "one sells" : "B waits",
        shows: _run.history,
      },
    ),
});
