import { fails, judge, overInputs, overSeeds } from "lightcone/checkers/judge";
import { type Estimate, standard, tcp } from "lightcone/protocols/tcp";
import { executionOf, type Run } from "lightcone/simulation";

const _unknown: Estimate = { srttMs: null, rttvarMs: 0, rtoMs: 1000 };
const _isNear = (one: number | null, other: number | null) => Math.abs((one ?? NaN) - (other ?? NaN)) <= 1;

const _told = ({ srttMs, rtoMs }: Estimate) =>
  `an average of ${Math.round(srttMs ?? NaN)} ms and a timeout of ${Math.round(rtoMs)} ms`;

/** The first of these round trips after which the timer differs from the RFC. */
const _firstDifference = (roundTripsMs: readonly number[]) => {
  let [yours, rfc] = [_unknown, _unknown];
  for (const [place, rttMs] of roundTripsMs.entries()) {
    [yours, rfc] = [timer.measured(yours, rttMs), standard.measured(rfc, rttMs)];
    if (!_isNear(yours.rtoMs, rfc.rtoMs) || !_isNear(yours.srttMs, rfc.srttMs))
      return { place: place + 1, yours, rfc };
  }
  return null;
};

/** The timeouts after round trips of 2,000 and 2,400 ms that reveal common mistakes. */
const _mistakes: Readonly<Record<string, string>> = {
  5400: "the average first",
  5800: "weights exchanged",
  4650: "no distance",
};
const _whyDifferent = (place: number) => {
  const first = timer.measured(_unknown, 2000);
  if (place === 1) return _isNear(first.rtoMs, first.srttMs) ? "only the average" : "the first one";
  return _mistakes[Math.round(timer.measured(first, 2400).rtoMs)] ?? "later ones";
};

type _Event = number | "expires";
const _timeoutAfter = (rules: typeof timer, events: _Event[]) =>
  events.reduce(
    (estimate, event) => (event === "expires" ? rules.backedOff(estimate) : rules.measured(estimate, event)),
    _unknown,
  ).rtoMs;

/** The sixth timeout that sends a segment, or the last if there are fewer. The runs of a sweep have no trace. */
function _needlessRepeat(run: Run) {
  if (!run.options.trace) return undefined;
  const { events, envelopes } = executionOf(run, { limit: Infinity });
  return envelopes
    .filter(({ sentBy }) => events[sentBy]?.timer === "retransmit")
    .slice(0, 6)
    .at(-1)?.sentBy;
}

judge({
  "after each of ten slow round trips, the timeout is that of RFC 6298": () => {
    const roundTripsMs = [2000, 2400, 1900, 3000, 2100, 2050, 5000, 2000, 1800, 2200];
    const found = _firstDifference(roundTripsMs);
    return (
      found === null ||
      fails(
        `After measuring ${roundTripsMs.slice(0, found.place).join(", ")} ms, you have ${_told(found.yours)}. The RFC has ${_told(found.rfc)}.`,
        {
          reason: _whyDifferent(found.place),
        },
      )
    );
  },

  "after the first round trip, the timeout is at least one second": () => {
    const { rtoMs } = timer.measured(_unknown, 10);
    return rtoMs >= 1000 || `After a round trip of 10 ms, it is ${Math.round(rtoMs)} ms.`;
  },

  "when a timeout of four seconds expires, it doubles, and nothing else changes": () => {
    const { srttMs, rttvarMs, rtoMs } = timer.backedOff({ srttMs: 2000, rttvarMs: 500, rtoMs: 4000 });
    if (!_isNear(rtoMs, 8000)) return `After a timeout of 4,000 ms, the next one is ${Math.round(rtoMs)} ms.`;
    return (
      (srttMs === 2000 && rttvarMs === 500) ||
      fails("It also changes the average or the variation, although there is no new measurement.", {
        reason: "measured",
      })
    );
  },

  "all data reaches the Moon, and hardly any segment is sent twice, in 20 executions": () =>
    overSeeds(
      {
        ...tcp(moonFile, { ...standard, ...timer }),
        picture: {
          narrate: ({ node, timer: expired, sent }) =>
            expired === "retransmit" &&
            sent.length > 0 &&
            `${node}'s timer expires, so it repeats a segment that was never lost.`,
        },
      },
      { nodes: 2, model: toTheMoon(0), until: { timeMs: 600_000 } },
      {
        count: 20,
        // Three segments open the connection and four close it; between them are 40 with their acknowledgments.
        wrong: (run) =>
          run.metrics.sent - 87 > 10
            ? fails(
                "Nothing is lost on the way to the Moon, but your timer makes TCP repeat more than five segments",
                {
                  reason: "more than five segments are sent unnecessarily",
                  event: _needlessRepeat(run as Run),
                },
              )
            : null,
      },
    ),

  "the timeout is right after any series of measurements and expirations": () =>
    overInputs(
      (events: _Event[]) => _timeoutAfter(timer, events),
      (pick) => {
        const events = pick.list(1, 15, () =>
          pick.oneOf<_Event>([pick.integer(1, pick.oneOf([5_000, 100_000])), "expires", 0]),
        );
        const rfcMs = _timeoutAfter(standard, events);
        // The RFC allows an upper limit of a minute or more, and doubling also doubles a rounding error.
        const capped = (ms: number) => Math.min(ms, 60_000);
        return {
          args: [events],
          story: `The timer ${events.map((event) => (event === "expires" ? event : `measures ${event} ms`)).join(", then ")}.`,
          check: (ms) =>
            Math.abs(capped(ms) / capped(rfcMs) - 1) < 0.01 ||
            `The timeout is ${Math.round(ms)} ms instead of ${Math.round(rfcMs)} ms.`,
        };
      },
    ),
});
