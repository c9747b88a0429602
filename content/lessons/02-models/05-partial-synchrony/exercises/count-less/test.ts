import { fails, judge } from "lightcone/checkers/judge";

const _cases = [100, 500, 10_000, 86_400_000].flatMap((leaseMs) =>
  [0, 0.001, 0.01, 0.05, 0.1, 0.2].map((rho) => ({ leaseMs, rho })),
);

/** Whether the holder stops before the server takes the lock back, if their clocks run at these rates. */
const _isDone =
  (rateOf: (rho: number) => { holder: number; server: number }, cases = _cases) =>
  () => {
    for (const { leaseMs, rho } of cases) {
      const { holder, server } = rateOf(rho);
      const holderStops = holderMs(leaseMs, rho) / holder;
      const serverTakes = leaseMs / server;
      if (!(holderStops <= serverTakes * (1 + 1e-9)))
        return fails(
          `If the lease is ${leaseMs} ms and clocks are off by ${100 * rho} %, the server takes the lock back after ${serverTakes.toFixed(1)} ms, but the holder stops after ${holderStops.toFixed(1)} ms.`,
          { reason: "overlap" },
        );
    }
    return true;
  };

judge({
  "the holder stops in time if its clock is up to 20 % slow": _isDone((rho) => ({
    holder: 1 - rho,
    server: 1,
  })),

  "the holder stops in time if its clock is slow and the server's is fast, each by up to 20 %": _isDone(
    (rho) => ({
      holder: 1 - rho,
      server: 1 + rho,
    }),
  ),

  "the holder stops at most a thousandth, or a millisecond, earlier than necessary": () => {
    const isWasteful = ({ leaseMs, rho }: (typeof _cases)[number]) => {
      const safeMs = (leaseMs * (1 - rho)) / (1 + rho);
      return !(holderMs(leaseMs, rho) >= Math.min(0.999 * safeMs, safeMs - 1));
    };
    const wasteful = _cases.find(isWasteful);
    if (!wasteful) return true;
    const { leaseMs, rho } = wasteful;
    return fails(
      `If the lease is ${leaseMs} ms and clocks are off by ${100 * rho} %, the holder uses only ${holderMs(leaseMs, rho).toFixed(0)} ms.`,
      { reason: _cases.some((one) => one.rho === 0 && isWasteful(one)) ? "perfect clocks" : "drift" },
    );
  },

  "the holder also stops in time if both clocks are far off": _isDone(
    (rho) => ({ holder: 1 - rho, server: 1 + rho }),
    [{ leaseMs: 1_000, rho: 0.5 }],
  ),
});
