/** The fields of a judgment that leave an answer's realm. The compiler demands a decision for each new one. */
import type { Finding, Judgment } from "@lightcone/contract";

/** The others reach only the feedback, as the evidence of a failed check. */
const ofFinding = {
  check: true,
  passes: true,
  says: true,
  skipped: true,
  untested: true,
  failsWithoutMoves: true,
  id: false,
  phrased: false,
  reason: false,
  code: false,
  seed: false,
  shows: false,
  account: false,
  tested: false,
  prints: false,
  thrown: false,
  lines: false,
  canRerun: false,
} as const satisfies Record<keyof Finding, boolean>;

const ofJudgment = {
  passes: true,
  verdict: true,
  baseline: true,
  format: false,
  signature: false,
  fingerprint: false,
  rules: false,
  failingRoutes: false,
  probes: false,
  isOfServices: false,
} as const satisfies Record<Exclude<keyof Judgment, "findings">, boolean>;

type Chosen<Table> = { [Field in keyof Table]: Table[Field] extends true ? Field : never }[keyof Table];

export type GradedFinding = Pick<Finding, Chosen<typeof ofFinding>>;
export type GradedJudgment = Pick<Judgment, Chosen<typeof ofJudgment>>;

export const pickGradedFinding = (finding: Finding) => pick(finding, ofFinding) as GradedFinding;
export const pickGradedJudgment = (judgment: Judgment) => pick(judgment, ofJudgment) as GradedJudgment;

const pick = (record: object, table: Readonly<Record<string, boolean>>): object =>
  Object.fromEntries(Object.entries(record).filter(([field, value]) => table[field] && value !== undefined));
