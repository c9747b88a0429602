/**
 * The quality of service of NFD-S: how fast it detects a crash, how often it makes mistakes, and how long they last
 * (Chen, Toueg & Aguilera, IEEE Trans. Computers 51(5), 2002, Proposition 3 and Theorem 5). It is computed in closed
 * form. All times are in the same unit, which you choose.
 */
import { exp, Mistake } from "@lightcone/simulation";
import {
  checkedOptions,
  positive,
  requireRanges,
  shareBelowOne,
  zeroOrMore,
} from "@lightcone/simulation/parts";

/**
 * The sender sends a heartbeat every `eta`, which stays fresh for `delta`. Delays are exponential with mean
 * `meanDelay`.
 */
export type Setting = {
  readonly eta: number;
  readonly delta: number;
  readonly loss: number;
  readonly meanDelay: number;
};

export type Quality = {
  /** A crash is detected within this time (the paper's T_D). */
  readonly detection: number;
  /**
   * The mean time between mistakes (T_MR), the mean duration of a mistake (T_M), and the share of time without one
   * (P_A).
   */
  readonly recurrence: number;
  readonly duration: number;
  readonly accuracy: number;
};

/** At most this many heartbeats can be fresh at the same time; each freshness point examines them all. */
const mostFresh = 1_000;

export function requireSetting(where: string, setting: Setting): void {
  const { eta, delta, loss, meanDelay } = checkedOptions(where, setting, [
    "eta",
    "delta",
    "loss",
    "meanDelay",
  ]);
  requireRanges(where, {
    eta: [eta, positive],
    delta: [
      delta,
      {
        holds: (value) => value >= 0 && value <= mostFresh * eta,
        advice: `give a time from 0 to ${mostFresh} times eta`,
      },
    ],
    loss: [loss, shareBelowOne],
    meanDelay: [meanDelay, zeroOrMore],
  });
}

/** The paper's k: heartbeat i + k is the first that is sent at freshness point i or later. */
const spareHeartbeats = ({ eta, delta }: Setting): number => Math.ceil(delta / eta - 1e-12);

/** The paper's p_j(x): the probability that heartbeat i + j has not arrived by time x after freshness point i. */
const missing = ({ eta, delta, loss, meanDelay }: Setting, j: number, x: number): number => {
  const age = delta + x - j * eta;
  return age <= 0 ? 1 : loss + (1 - loss) * exp(-age / meanDelay);
};

/**
 * Theorem 5, with the exponential delays of the paper's example.
 *
 * @example
 * qualityOf({ eta: 1, delta: 0.1, loss: 0.01, meanDelay: 0.02 });
 */
export function qualityOf(setting: Setting): Quality {
  requireSetting("qualityOf", setting);
  const { eta, delta, loss, meanDelay } = setting;
  const k = spareHeartbeats(setting);
  const noneBy = (x: number) => {
    let product = 1;
    for (let j = 0; j <= k; j++) product *= missing(setting, j, x);
    return product;
  };
  const previousInTime = (1 - loss) * (1 - exp(-(delta + eta) / meanDelay));
  const mistake = previousInTime * noneBy(0); // the probability that a mistake begins at a freshness point
  if (mistake === 0)
    throw new Mistake(
      "In this setting mistakes are too rare for qualityOf: give a shorter delta, more loss, or a longer meanDelay.",
    );
  // The integrand has a corner where heartbeat i + k is sent.
  const corner = Math.min(eta, Math.max(0, k * eta - delta));
  const untrusted = integral(noneBy, 0, corner) + integral(noneBy, corner, eta);
  const recurrence = eta / mistake;
  const duration = untrusted / mistake;
  return { detection: eta + delta, recurrence, duration, accuracy: 1 - duration / recurrence };
}

/** Simpson's rule. 20,000 parts suffice, because the integrands fall within a few thousandths of the interval. */
function integral(f: (x: number) => number, from: number, to: number): number {
  const parts = 20_000;
  const width = (to - from) / parts;
  let sum = f(from) + f(to);
  for (let i = 1; i < parts; i++) sum += f(from + i * width) * (i % 2 === 1 ? 4 : 2);
  return (sum * width) / 3;
}
