/** Reads `content/claims.json`, the recorded results of all claims. `lightcone record` writes it. */
import { z } from "zod";
import { syntaxProblem } from "../diagnostics/json.ts";
import type { LessonProblem } from "../model/ir.ts";

/** A claim with its results. All of its checks hold, or none if it states that it does not reproduce. */
export type RecordedClaim = {
  readonly id: string;
  readonly sentence: string;
  readonly source: {
    readonly author: string;
    readonly title: string;
    readonly venue: string;
    readonly year: number;
  };
  readonly grade: "G0" | "G1" | "G2" | "G3" | "G4";
  /** The claim states that its published figures cannot be reproduced. */
  readonly doesNotReproduce: boolean;
  readonly checks: readonly RecordedCheck[];
  /** @internal The release that computed the claim. Those up to 1.3.0 did not write it. */
  readonly release?: string | undefined;
};

export type RecordedCheck = {
  /** The name of the figure: "read, p99.9, ms". */
  readonly figure: string;
  /** The parameters for which it was published. */
  readonly at: Readonly<Record<string, number | string>>;
  readonly published: number;
  /** Null if the computation gave no number. */
  readonly ours: number | null;
  /** The largest difference that is allowed. */
  readonly allowed: number | null;
  readonly holds: boolean;
  /** "4,000 seeds", "exhaustive: 3 nodes, 1 crash". */
  readonly checked: string;
};

const check: z.ZodType<RecordedCheck> = z.strictObject({
  figure: z.string(),
  at: z.record(z.string(), z.union([z.number(), z.string()])),
  published: z.number(),
  ours: z.number().nullable(),
  allowed: z.number().nullable(),
  holds: z.boolean(),
  checked: z.string(),
});

const claim: z.ZodType<RecordedClaim> = z.strictObject({
  id: z.string(),
  sentence: z.string(),
  source: z.strictObject({ author: z.string(), title: z.string(), venue: z.string(), year: z.number() }),
  grade: z.enum(["G0", "G1", "G2", "G3", "G4"]),
  doesNotReproduce: z.boolean(),
  checks: z.array(check).min(1),
  release: z.string().optional(),
});

export type ClaimsReading =
  | { readonly ok: true; readonly claims: readonly RecordedClaim[] }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** Reads the claims from the text of their file. */
export function readClaims(json: string, file: string): ClaimsReading {
  const hint = "Record it again: `npx --no lightcone record --claims`.";
  const problem = syntaxProblem(json, file);
  if (problem !== null) return { ok: false, problems: [{ ...problem, hint }] };
  const parsed = z.array(claim).safeParse(JSON.parse(json));
  if (parsed.success) return { ok: true, claims: parsed.data };
  const message = `this cannot be read: ${z.prettifyError(parsed.error)}`;
  return { ok: false, problems: [{ file, line: 1, column: 1, message, hint }] };
}
