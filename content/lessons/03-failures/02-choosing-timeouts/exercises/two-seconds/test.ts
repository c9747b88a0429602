import { fails, judge } from "lightcone/checkers/judge";
import { qualityOf } from "lightcone/protocols/failure-detectors";

const _network = { loss: 0.01, meanDelay: 0.02 };
const _quality = qualityOf({ eta, delta, ..._network });

/**
 * The largest eta for which the other two requirements can hold, and so the fewest heartbeats. It is below one second, because the next
 * heartbeat has to be sent before the first one is due.
 */
let _largestEta = 1;
while (qualityOf({ eta: _largestEta, delta: 2 - _largestEta, ..._network }).recurrence < 1000)
  _largestEta -= 0.001;

judge({
  "a crash is detected within 2 s": () =>
    _quality.detection <= 2 + 1e-9 || `The detection can take ${_quality.detection.toFixed(2)} s.`,

  "there are at least 1000 s between two mistakes, on average": () =>
    _quality.recurrence >= 1000 ||
    fails(`On average, the detector makes a mistake every ${_quality.recurrence.toFixed(0)} s.`, {
      reason: delta <= eta ? "one heartbeat" : "no time for the second",
    }),

  "the sender sends at most a tenth more heartbeats than necessary": () =>
    eta >= _largestEta / 1.1 || `It sends ${(1 / eta).toFixed(1)} heartbeats per second.`,
});
