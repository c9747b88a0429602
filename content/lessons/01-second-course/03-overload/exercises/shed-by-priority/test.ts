import { judge, overInputs, type Picker } from "lightcone/checkers/judge";

type _Size = { capacity: number; timeoutMs: number };

const _overload = (size: _Size, criticalShare: number) =>
  serve({
    ...size,
    seconds: 30,
    criticalShare,
    demand: (second) => (second < 25 ? 3 * size.capacity : 0),
    admit: (waiting, isCritical) => admits(isCritical, { ...size, waiting }),
  });

const _burst = (size: _Size) => {
  for (let waiting = 0; waiting + 1 <= (size.capacity * size.timeoutMs) / 3_000; waiting++)
    for (const isCritical of [false, true])
      if (!admits(isCritical, { ...size, waiting }))
        return `It refuses ${isCritical ? "a critical" : "an ordinary"} request when ${waiting} others are waiting.`;
  return true;
};

const _goodput = (size: _Size, criticalShare: number) => {
  const good = perSecond(_overload(size, criticalShare).slice(10, 25), "inTime");
  return (
    good >= 0.95 * size.capacity ||
    `Only ${good} requests per second are answered in time, out of a possible ${size.capacity}.`
  );
};

const _critical = (size: _Size) => {
  const seconds = _overload(size, 0.2).map(({ critical }) => critical);
  const sum = (name: "sent" | "inTime") => seconds.reduce((all, second) => all + second[name], 0);
  const share = sum("inTime") / sum("sent");
  return share >= 0.99 || `Only ${Math.floor(100 * share)}% of the critical requests are answered in time.`;
};

function _pickSize(pick: Picker): _Size {
  const timeoutMs = pick.integer(150, 60_000);
  return { capacity: pick.integer(Math.ceil(60_000 / timeoutMs), 100_000), timeoutMs };
}

/** The last request of a burst that the server can clear in a third of the timeout. */
function _pickBurst(pick: Picker) {
  const { capacity, timeoutMs } = _pickSize(pick);
  const waiting = pick.integer(0, Math.floor((capacity * timeoutMs) / 3_000) - 1);
  return { args: [pick.oneOf([false, true]), { waiting, capacity, timeoutMs }] as const, expected: true };
}

const _usual = { capacity: 100, timeoutMs: 1_000 };

/** Under overload, the queue stays as long as the rule allows. */
function _pickLongQueue(pick: Picker) {
  const size = _pickSize(pick);
  const waiting = Math.ceil((1.2 * size.capacity * size.timeoutMs) / 1_000);
  return {
    args: [pick.oneOf([false, true]), { waiting, ...size }] as const,
    check: (isAdmitted: boolean) =>
      !isAdmitted || "With a queue of this length, every answer comes too late.",
  };
}

judge({
  "a short burst is not refused": () => _burst(_usual),
  "the goodput stays high at three times the capacity, if most requests are ordinary": () =>
    _goodput(_usual, 0.2),
  "critical requests are answered in time, if most requests are ordinary": () => _critical(_usual),
  "the goodput stays high if all requests are critical": () => _goodput(_usual, 1),

  "all this also holds for other capacities and timeouts": () => {
    for (const size of [
      { capacity: 20, timeoutMs: 3_000 },
      { capacity: 400, timeoutMs: 500 },
      { capacity: 600, timeoutMs: 150 },
      { capacity: 300, timeoutMs: 5_000 },
    ]) {
      const results = [_burst(size), _goodput(size, 0.2), _critical(size), _goodput(size, 1)];
      const problem = results.find((result) => result !== true);
      if (problem)
        return `With a capacity of ${size.capacity} and a timeout of ${size.timeoutMs} ms: ${problem}`;
    }
    return true;
  },

  "much larger servers also accept a short burst": () => overInputs(admits, _pickBurst),

  "servers of other sizes also keep their queues shorter than the timeout": () =>
    overInputs(admits, _pickLongQueue),
});
