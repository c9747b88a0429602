/**
 * The result of a test. An answer can forge any field, so damage never helps it: a check passes only if it says exactly that, and a
 * finding that is no record makes the whole judgment unreadable. Evidence has fallbacks, so that a failure still reaches the reader.
 * Unknown fields are removed, because views pass findings on as props.
 */
import { isRecord, type Phrase, type TaskRules } from "@lightcone/base";
import type * as written from "@lightcone/checkers/judge";
import * as z from "zod/mini";
import { baseline } from "../baseline.ts";
import { prints } from "../prints.ts";
import { probe } from "../probe.ts";
import { asWritten, dispensable, flag, list, objectOf, tagged, texts } from "../schema.ts";
import { caller, failedEvent, handlerError } from "../thrown.ts";
import { execution } from "./execution.ts";
import { exploration } from "./exploration.ts";
import { history } from "./history.ts";

/** Demands a schema for each field of a type of `checkers`. `present` changes the form of some, and adds others. */
type FieldsOf<Type, Added extends string = never> = Record<keyof Type | Added, z.ZodMiniType>;

const passes = z.catch(z.boolean(), false);

/** Judgments of the first release lack some of these texts, such as the ids of their findings. */
const textOrEmpty = z.catch(z.string(), "");
const textOrNull = z.catch(z.nullable(z.string()), null);

/** `isPhrase` checks a phrase against the messages when a page words it. */
const phrase = z.custom<Phrase>(isRecord);
const phrased = list(z.object({ text: z.string(), phrase }));

const evidenceFields = {
  story: textOrNull,
  event: dispensable(z.int()),
  /** The page can open the run behind the picture. */
  hasRun: dispensable(z.boolean()),
} satisfies FieldsOf<Omit<written.Shown, "type" | "data">, "hasRun">;

const evidence = z.discriminatedUnion("type", [
  z.extend(tagged("execution", execution), evidenceFields),
  z.extend(tagged("exploration", exploration), evidenceFields),
  z.extend(tagged("history", history), evidenceFields),
]);

const account = z.object({
  headline: z.catch(z.string(), "This check fails."),
  explanation: dispensable(z.string()),
  violation: dispensable(z.object({ property: z.string(), deadlineMs: z.optional(z.nullable(z.number())) })),
  advice: dispensable(z.string()),
  clues: dispensable(z.string()),
  story: dispensable(texts),
  phrased: dispensable(phrased),
  event: dispensable(z.int()),
  node: dispensable(z.string()),
  isRule: dispensable(z.literal(true)),
  isStall: dispensable(z.literal(true)),
  execution: dispensable(execution),
  checked: dispensable(history),
} satisfies FieldsOf<written.Account>);

const thrown = z.object({
  callers: z.catch(list(caller), []),
  during: dispensable(failedEvent),
});

/** Pages show only its sentence. The JSON of `lab check` has the rest too. */
const tested = z.custom<written.Tested>((given) => typeof Object(given).says === "string");

/** The result of one check. `Finding` of `@lightcone/checkers/judge` explains the fields. */
export const finding = z.object({
  id: textOrEmpty,
  check: z.catch(z.string(), "?"),
  passes,
  skipped: flag,
  untested: flag,
  failsWithoutMoves: flag,
  says: textOrNull,
  phrased: dispensable(phrased),
  reason: textOrNull,
  code: textOrNull,
  seed: dispensable(z.number()),
  shows: z.catch(z.nullable(evidence), null),
  account: dispensable(account),
  lines: dispensable(list(z.object({ line: z.int(), request: z.string(), count: z.int(), others: z.int() }))),
  tested: dispensable(tested),
  prints: dispensable(prints),
  thrown: dispensable(thrown),
  /** The check shows no run, but the page can ask for the run of any seed. */
  canRerun: dispensable(z.literal(true)),
} satisfies FieldsOf<written.Finding, "canRerun">);

const rules = objectOf<TaskRules>({ limits: list(list(z.union([z.string(), phrase]))), checks: texts });

const claimed = z.object({
  format: z.catch(z.literal("lightcone-judgment"), "lightcone-judgment"),
  passes,
  findings: list(finding),
  signature: textOrEmpty,
  verdict: textOrEmpty,
  fingerprint: textOrEmpty,
  baseline: z.optional(baseline),
  rules: z.optional(asWritten(rules)),
  failingRoutes: dispensable(list(z.extend(handlerError, { route: z.string() }))),
  probes: dispensable(list(probe)),
  isOfServices: flag,
} satisfies FieldsOf<written.Judgment>);

/** Whatever a judgment claims, it passes only if every finding does. */
export const judgment = claimed.check(
  z.overwrite((given) => ({ ...given, passes: given.passes && given.findings.every((each) => each.passes) })),
);

export type Judgment = z.infer<typeof judgment>;
export type Finding = z.infer<typeof finding>;
export type Account = z.infer<typeof account>;
export type Evidence = z.infer<typeof evidence>;
