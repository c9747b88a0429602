import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";

const _check = (pool: Pool) => {
  const timeoutMs = longestTimeoutMs(pool);
  if (!(timeoutMs > pool.normalMs)) {
    const sentence = `The timeout is ${timeoutMs} ms, but healthy requests take ${pool.normalMs} ms.`;
    return fails(sentence, { reason: "healthy" });
  }
  const { busyBySecond } = runPool({ ...pool, threads: Infinity }, timeoutMs, 200);
  const busy = meanOf(Float64Array.from(busyBySecond.slice(100)));
  const sentence = `With your timeout of ${Math.round(timeoutMs)} ms, the requests need ${Math.round(busy)} threads, and the pool has ${pool.threads}.`;
  if (busy > pool.threads) return fails(sentence, { reason: "full" });
  if (busy > 0.84 * pool.threads) return fails(sentence, { reason: "reserve" });
  return busy >= 0.76 * pool.threads || fails(sentence, { reason: "short" });
};

const _other = (pool: Pool) => {
  const result = _check(pool);
  const timeoutMs = Math.round(longestTimeoutMs(pool));
  return (
    result === true ||
    `A timeout of ${timeoutMs} ms misses that mark with ${pool.threads} threads and ${pool.perSecond} requests per second, of which ${100 * pool.stuckShare}% get stuck and the rest take ${pool.normalMs} ms.`
  );
};

/** Picks a timeout first, and gives the pool the threads for it. */
function _pickPool(pick: Picker) {
  const perSecond = pick.integer(1, pick.oneOf([20, 100_000]));
  const normalMs = pick.integer(1, 5_000);
  const stuckShare = pick.integer(1, 1_000) / 1_000;
  const busyWith = (timeoutMs: number) =>
    (perSecond * (stuckShare * timeoutMs + (1 - stuckShare) * normalMs)) / 1_000;
  const busy = busyWith(normalMs + pick.integer(1_000, 3_600_000));
  const threads = Math.ceil(busy / 0.8);
  return {
    args: [{ threads, perSecond, normalMs, stuckShare }] as const,
    check(timeoutMs: number) {
      const share = busyWith(timeoutMs) / threads;
      return (
        (share >= 0.76 && share <= 0.84) ||
        `The requests then need ${Math.round(100 * share)}% of the threads.`
      );
    },
  };
}

judge({
  "about 80% of the threads are busy in the pool of the lesson": () =>
    _check({ threads: 1_000, perSecond: 1_000, normalMs: 100, stuckShare: 0.05 }),

  "about 80% are busy in a pool whose healthy requests are slow": () =>
    _other({ threads: 200, perSecond: 500, normalMs: 200, stuckShare: 0.1 }),

  "about 80% are busy in a small pool in which half of the requests get stuck": () =>
    _other({ threads: 50, perSecond: 200, normalMs: 100, stuckShare: 0.5 }),

  "about 80% are busy in a large pool in which few requests get stuck": () =>
    _other({ threads: 2_000, perSecond: 1_000, normalMs: 10, stuckShare: 0.04 }),

  "about 80% are busy in pools of many other sizes": () => overInputs(longestTimeoutMs, _pickPool),
});
