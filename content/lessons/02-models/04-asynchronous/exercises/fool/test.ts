import { fails, judge, overInputs } from "lightcone/checkers/judge";

const _timeouts = [100, 1000, 60_000, 1_800_000, 365 * 86_400_000, 1999, 36_500 * 86_400_000];
const _inWords = [
  "a tenth of a second",
  "a second",
  "a minute",
  "half an hour",
  "a year",
  "1999 ms",
  "a century",
];

/** The Ping also takes some time. */
const _asking = detector(100, 60);
const _askedAtMs = Array.from({ length: _asking.metrics.events }, (_, event) => _asking.worldAt(event)).find(
  ({ nodes }) => nodes[1]!.state?.round === 1,
)!.timeMs;

/** In the simulator, every message arrives within an hour. For a longer timeout, we only compare the two numbers. */
const _isWrong = (timeoutMs: number) =>
  timeoutMs > 1_800_000
    ? _askedAtMs + pongTakes(timeoutMs) >= timeoutMs
    : detector(timeoutMs, pongTakes(timeoutMs)).violations.length > 0;

judge({
  "A is fooled even if it learns how slow your Pong is, and waits twice as long": () => {
    const patienceMs = Math.max(1000, 2 * pongTakes(1000));
    return (
      _isWrong(patienceMs) ||
      `With a timeout of ${patienceMs} ms, your Pong arrives in time, and A isn't fooled.`
    );
  },

  "the Pong takes a finite number of milliseconds": () =>
    _timeouts.every((timeoutMs) => Number.isFinite(pongTakes(timeoutMs))),

  "for every timeout, A suspects B although B has not crashed": () => {
    if (!_timeouts.every((timeoutMs) => Number.isFinite(pongTakes(timeoutMs)))) return true;
    const isFooled = _timeouts.map(_isWrong);
    const first = isFooled.indexOf(false);
    return (
      first === -1 ||
      fails(`With a timeout of ${_inWords[first]}, your Pong arrives in time, and A isn't fooled.`, {
        reason: isFooled[0] ? "some" : "all",
      })
    );
  },

  "the trick also works for many other timeouts": () =>
    overInputs(pongTakes, (pick) => {
      const timeoutMs = pick.integer(1, 10 ** 15);
      return {
        args: [timeoutMs],
        check: (takesMs) =>
          _askedAtMs + takesMs >= timeoutMs || "Your Pong arrives in time, and A isn't fooled.",
      };
    }),
});
