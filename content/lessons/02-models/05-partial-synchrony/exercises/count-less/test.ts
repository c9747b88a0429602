import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";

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

function _pickLease(pick: Picker) {
  const leaseMs = pick.integer(1, 10 ** 10);
  const rho = pick.oneOf([pick.integer(0, 99) / 100, pick.integer(0, 990_000) / 1_000_000]);
  return {
    args: [leaseMs, rho] as const,
    check(countedMs: number) {
      const serverTakes = leaseMs / (1 + rho);
      const stopsAfter = (ms: number) => ms / (1 - rho);
      if (!(stopsAfter(countedMs) <= serverTakes * (1 + 1e-9)))
        return "A slow holder is still working when a fast server takes the lock back.";
      const allowedMs = Math.max(countedMs / 0.999, countedMs + 1);
      return stopsAfter(allowedMs) >= serverTakes * (1 - 1e-9) || "The holder stops earlier than it has to.";
    },
  };
}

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

  "the holder stops at the right time with other leases and other clocks": () =>
    overInputs(holderMs, _pickLease),
});
