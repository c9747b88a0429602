/** What the opponent tells `lightcone check` about a scene. */
import type { RunWarning } from "@lightcone/simulation/parts";
import * as z from "zod/mini";
import { count, list, objectOf, texts } from "../schema.ts";

const outcome = z.enum(["won", "threw", "unjudged", "out of moves", "open"]);

/** An exception in a play. `option` names the option of the picture that has failed, and is null for the protocol. */
const playError = z.object({ option: z.nullable(z.string()), message: z.string(), script: texts });

/** A client's request that reaches a crashed node in the case with this name. */
const requestToCrashedNode = z.object({
  name: z.string(),
  client: z.string(),
  node: z.string(),
  operation: z.unknown(),
});

const surveyed = z.object({
  nodes: texts,
  roles: texts,
  messages: texts,
  buttons: list(z.object({ name: z.string(), reason: z.nullable(z.string()) })),
  plays: count,
  isFinished: z.boolean(),
  endings: list(z.object({ caption: z.string(), script: texts, state: z.string(), outcome })),
});

/** The facts about one run. */
export const review = z.object({
  /** Those of the cases and of all plays, each once. */
  warnings: list(
    objectOf<RunWarning>({
      message: z.string(),
      hint: z.string(),
      key: z.optional(z.string()),
      operation: z.optional(z.string()),
    }),
  ),
  requestsToCrashedNodes: list(requestToCrashedNode),
  /** The shortest winning play among those that were tried. */
  win: z.nullable(texts),
  /** Null without a solution. `reason` is the impossible step, or else the last caption. */
  solved: z.nullable(z.object({ outcome, reason: z.string() })),
  /** The text of a failed duty, and the impossible step of its play, if it has one. */
  dutyFailure: z.nullable(texts),
  /** Whether the goal has a duty, but no round with a proof. */
  hasStrayDuty: z.boolean(),
  /** The shortest one for each option. */
  failures: list(playError),
  /** What the plays of a survey have reached, as `trackCoverage` and `surveyGame` of the opponent find it. */
  surveyed: z.nullable(surveyed),
});

/** The names of the cases that refute the answer, and whether it also fails without any case. */
export const cases = z.object({ refuting: texts, failsWithout: z.boolean() });

export type PlayError = z.infer<typeof playError>;
export type Review = z.infer<typeof review>;
