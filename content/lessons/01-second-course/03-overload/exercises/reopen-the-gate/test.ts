import { fails, judge } from "lightcone/checkers/judge";

/** The seconds of a run, each with the share that the rule admitted. */
const _day = (tries: number, hasOutage: boolean) => {
  const shares: number[] = [];
  return serve({
    seconds: 130,
    capacity: 300,
    tries,
    isDown: (second) => hasOutage && second >= 10 && second < 20,
    demand(second, waitMs) {
      shares.push(second < 30 ? 1 : Math.max(0, Math.min(1, shareToAdmit(waitMs))));
      return 280 * shares[second]!;
    },
  }).map((second, i) => ({ ...second, share: shares[i]! }));
};

const _recovers = (tries: number) => {
  const seconds = _day(tries, true);
  const end = seconds.slice(100);
  const good = perSecond(end, "inTime");
  if (end.every(({ share }) => share === 1) && good >= 0.99 * perSecond(end, "sent")) return true;
  const [before, after] = [seconds[30]!.waitMs, seconds[100]!.waitMs];
  const sentence = `At second 100, the queue holds ${(after / 1_000).toFixed(1)} s of work. Afterward, ${good} of 280 requests per second are answered in time.`;
  const hasReopened = seconds.slice(31).some(({ share, waitMs }) => share > 0.5 && waitMs < before / 2);
  const reason = after >= before ? "grows" : hasReopened ? "relapses" : "slow";
  return fails(sentence, { reason: tries === 2 ? reason : "three" });
};

judge({
  "nobody is turned away on a day without an outage": () => {
    const closed = _day(2, false).find(({ share }) => share !== 1);
    return (
      !closed ||
      `With just ${Math.round(closed.waitMs)} ms of work in the queue, your rule admits a share of ${closed.share} instead of 1.`
    );
  },
  "from second 100 on, all users are admitted and answered in time": () => _recovers(2),
  "this also works if clients try three times": () => _recovers(3),

  "the share is never above 1": () =>
    shareToAdmit(0) <= 1 || `With an empty queue, it is ${shareToAdmit(0)}.`,
});
