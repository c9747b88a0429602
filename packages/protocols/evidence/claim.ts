/**
 * A claim connects a sentence of the course to a computation, and its results to published figures. Each protocol has
 * its claims in a `claims.ts`. The course, the tests and `npm run reproduce` all judge them with the functions here.
 */

/**
 * The input of a computation, such as sizes, probabilities, or the name of a profile. A command line can set each one.
 */
export type Parameters = Readonly<Record<string, number | string>>;

export type Source = {
  readonly author: string;
  readonly title: string;
  readonly venue: string;
  readonly year: number;
};

/**
 * How far a computed figure may be from the published one: `standardErrors` times its standard error, plus an
 * `absolute` part (such as half a unit of the last printed digit), plus a `relative` part. Without any of them, both
 * must be equal. The grades: G0 exact, G1 closed form, G2 printed table, G3 tails of distributions, G4 measurement on
 * hardware.
 */
export type Tolerance = {
  readonly grade: "G0" | "G1" | "G2" | "G3" | "G4";
  readonly standardErrors?: number;
  readonly absolute?: number;
  readonly relative?: number;
};

/** A computed figure. If it is an estimate from random samples, it has a standard error. */
export type Figure = { readonly value: number; readonly standardError?: number };

export type Computed = {
  readonly figures: Readonly<Record<string, Figure>>;
  /** How much was checked, in words for readers: "4,000 seeds", "exhaustive: 3 nodes, 1 crash, 25 patterns". */
  readonly checked: string;
};

/** Published figures by name, and the parameters they belong to. */
export type Row = { readonly at: Parameters; readonly figures: Readonly<Record<string, number>> };

export type Claim<Known extends Parameters = Parameters> = {
  /** The entry point of its protocol, a dot, and the subject of the claim: "wars.visibility". */
  readonly id: string;
  readonly sentence: string;
  readonly source: Source;
  readonly published: readonly Row[];
  readonly tolerance: Tolerance;
  /**
   * We cannot reproduce the published figures and do not know why; the sentence says so. The claim then holds as long
   * as no figure comes out as published. If one ever does, its test fails, because there is something to learn.
   */
  readonly doesNotReproduce?: true;
  /** Every parameter of the computation, with its default value. */
  readonly defaults: Known;
  /** Also accepts parameters for which nothing was published. */
  compute(parameters: Known): Computed;
};

/** The comparison of one computed figure with the published one. */
export type Judgement = {
  readonly figure: string;
  readonly at: Parameters;
  readonly published: number;
  readonly ours: number;
  /** The largest difference that the tolerance allows. */
  readonly allowed: number;
  readonly holds: boolean;
  readonly checked: string;
};

/** Checks the parameters' type inside the claim, and hides it from users of the claim. */
export const claim = <Known extends Parameters>(itself: Claim<Known>): Claim => itself;

/** Whether a figure is as claimed: within its tolerance or, for a claim that does not reproduce, outside it. A missing figure is neither. */
export const isAsClaimed = ({ doesNotReproduce }: Claim, { holds, ours, allowed }: Judgement): boolean =>
  !Number.isNaN(ours) && Number.isFinite(allowed) && holds === (doesNotReproduce !== true);

/** Computes all published figures. `changed` overrides parameters, for example for more trials or another seed. */
export const judge = (claim: Claim, changed: Parameters = {}): readonly Judgement[] =>
  claim.published.flatMap((row) => judgeRow(claim, row, changed));

/** Computes one row of published figures, so that several cores can share the work. */
export const judgeRow = (
  { defaults, tolerance, compute }: Claim,
  { at, figures }: Row,
  changed: Parameters = {},
): readonly Judgement[] => {
  const computed = compute({ ...defaults, ...at, ...changed });
  return Object.entries(figures).map(([figure, published]) => {
    const ours = computed.figures[figure] ?? { value: NaN };
    const allowed = allowance(tolerance, published, ours);
    const holds = Math.abs(ours.value - published) <= allowed;
    return { figure, at, published, ours: ours.value, allowed, holds, checked: computed.checked };
  });
};

/** The names of parameters that set the effort of a computation. */
const efforts: readonly string[] = [
  "seed",
  "seeds",
  "trials",
  "runs",
  "arrangements",
  "heartbeats",
  "crashes",
  "states",
  "packets",
  "items",
  "operations",
  "periods",
];

/** The parameters that set only how much is computed (trials, seeds), not what. No published row depends on them. */
export const effortOf = ({ defaults, published }: Claim): readonly string[] =>
  Object.keys(defaults).filter((name) => efforts.includes(name) && !published.some(({ at }) => name in at));

const allowance = (
  { standardErrors = 0, absolute = 0, relative = 0 }: Tolerance,
  published: number,
  { standardError = 0 }: Figure,
): number => standardErrors * standardError + absolute + relative * Math.abs(published);
