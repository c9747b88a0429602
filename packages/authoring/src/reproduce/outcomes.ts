import {
  isAsClaimed,
  judgeRow,
  type Claim,
  type Judgement,
  type Parameters,
} from "@lightcone/protocols/claim";
import { isOnlyEffort, publishedAt, type Asked } from "./choose.ts";
import type { Computers } from "./over-cores.ts";

export type Verdict =
  | "holds"
  | "fails"
  | "does not reproduce, as said"
  | "reproduces, against what is said"
  | "nothing published";

/** One figure: the published value and ours. */
export type ClaimResult = {
  readonly claim: string;
  readonly at: Parameters;
  readonly figure: string;
  readonly published: number | null;
  /** Null if the computation gave no number. */
  readonly ours: number | null;
  readonly allowed: number | null;
  readonly verdict: Verdict;
  readonly seeds: string;
};

export const isFailure = ({ verdict }: ClaimResult): boolean =>
  verdict === "fails" || verdict === "reproduces, against what is said";

/** Computes the published figures of a claim or, for changed parameters, the figures that these give. */
export async function outcomesOf(
  asked: Asked,
  modules: readonly string[],
  computers: Computers,
): Promise<ClaimResult[]> {
  const { claim, changed } = asked;
  const { id } = claim;
  if (isOnlyEffort(asked)) {
    const rows = claim.published.map((_, row) => computers.row({ modules, id, row, changed }));
    return (await Promise.all(rows)).flat().map((judgement) => judged(claim, judgement));
  }
  const parameters = { ...claim.defaults, ...changed };
  const computed = await computers.figures({ modules, id, parameters });
  const published = publishedAt(asked);
  const row = judgeRow({ ...claim, compute: () => computed }, { at: changed, figures: published });
  const figures = Object.entries(computed.figures).filter(([figure]) => !(figure in published));
  return [
    ...row.map((judgement) => judged(claim, judgement)),
    ...figures.map(([figure, { value, standardError }]) => ({
      claim: id,
      at: changed,
      figure,
      published: null,
      ours: finite(value),
      allowed:
        standardError === undefined ? null : finite((claim.tolerance.standardErrors ?? 4) * standardError),
      verdict: "nothing published" as const,
      seeds: computed.checked,
    })),
  ];
}

function judged(claim: Claim, judgement: Judgement): ClaimResult {
  const { figure, at, published, ours, allowed, checked } = judgement;
  return {
    claim: claim.id,
    at,
    figure,
    published,
    ours: finite(ours),
    allowed: finite(allowed),
    verdict: chooseVerdict(claim, judgement),
    seeds: checked,
  };
}

function chooseVerdict(claim: Claim, judgement: Judgement): Verdict {
  if (isAsClaimed(claim, judgement)) return claim.doesNotReproduce ? "does not reproduce, as said" : "holds";
  return claim.doesNotReproduce && judgement.holds ? "reproduces, against what is said" : "fails";
}

const finite = (number: number) => (Number.isFinite(number) ? number : null);

/** The claims of a model share computations. Keeps each figure once, with its published value if there is one. */
export function withoutRepetition(outcomes: readonly ClaimResult[]): ClaimResult[] {
  const key = ({ at, figure, ours }: ClaimResult) => JSON.stringify([at, figure, ours]);
  return outcomes.filter(
    (outcome, place) =>
      outcome.published !== null ||
      !outcomes.some(
        (other, index) =>
          key(other) === key(outcome) && other !== outcome && (other.published !== null || index < place),
      ),
  );
}
