import { type Baseline, isPhrase } from "@lightcone/base";
import { baseline, probe } from "@lightcone/contract/parts";
import { z } from "zod";
import type { LessonIR } from "../model/ir.ts";
import { syntaxProblem } from "../diagnostics/json.ts";
import type { Loaded } from "../diagnostics/problem.ts";

/** The format of the files in `recorded/`. Files of the first two releases have no version, and version 2 adds `release`. */
const recordingVersion = 4;

/**
 * Version 3 adds `baseline` and `rules` to an exercise that names a scene, and version 4 the number of its scenarios,
 * and `probes` and `patterns` to an exercise with feedback.
 * A file has the oldest version that can hold it.
 */
export function chooseRecordingVersion({
  baseline,
  patterns,
}: {
  readonly baseline?: Baseline | undefined;
  readonly patterns?: unknown;
}): number {
  if (patterns !== undefined) return 4;
  if (baseline === undefined) return 2;
  return baseline.scenarios === undefined ? 3 : 4;
}

const versioned = z.looseObject({ version: z.int().positive().optional(), release: z.string().optional() });
const output = z.discriminatedUnion("kind", [
  z.object({ kind: z.enum(["console", "value"]), text: z.string() }),
  z.object({ kind: z.literal("omitted"), lines: z.number() }),
  z.object({ kind: z.literal("shown"), shown: z.object({ type: z.string() }) }),
]);
const texts = z.array(z.string());
const sentence = z.union([z.string(), z.custom((value) => isPhrase(value))]);
const content = z.union([
  z.object({
    cell: z.string(),
    outputs: z.array(output),
    error: z.object({ message: z.string() }).nullable(),
    events: z.number(),
  }),
  z.object({
    solution: z.string(),
    wrong: z.record(z.string(), z.string()),
    test: z.object({ code: z.string(), wordings: z.array(z.string()) }).optional(),
    baseline: z.optional(baseline),
    probes: z.array(probe).optional(),
    patterns: z.record(z.string(), z.string()).optional(),
    rules: z.object({ limits: z.array(z.array(sentence)), checks: texts }).optional(),
  }),
]);

/** The value in a file that `record` wrote for the lesson `slug`, without its version and its release. After a merge, such a file may be broken. */
export function readRecording(
  text: string,
  { file, slug }: { readonly file: string; readonly slug: string },
): Loaded<unknown> & {
  readonly isNewer?: true;
  readonly hasAllPrints?: true;
  /** The release that wrote the file. Version 1 does not name it. */
  readonly release?: string;
} {
  const hint = `Record it again: \`npx --no lightcone record --lesson ${slug}\`.`;
  const json = text.replace(/^\uFEFF/, "");
  const problem = syntaxProblem(json, file);
  if (problem !== null) return { ok: false, problems: [{ ...problem, hint }] };
  const {
    version = recordingVersion,
    release,
    hasAllPrints,
    ...value
  } = versioned.safeParse(JSON.parse(json)).data ?? {};
  const place = { file, line: 1, column: 1 };
  if (version > recordingVersion) {
    const message = `this recording has version ${version}, but this release of Lightcone reads only versions up to ${recordingVersion}`;
    return {
      ok: false,
      isNewer: true,
      problems: [
        { ...place, message, hint: "Upgrade Lightcone, or delete the file and record the lesson again." },
      ],
    };
  }
  return content.safeParse(value).success
    ? {
        ok: true,
        value,
        ...(release !== undefined && { release }),
        ...(hasAllPrints === true && { hasAllPrints }),
      }
    : {
        ok: false,
        problems: [{ ...place, message: "this is not the recording of a cell or an exercise", hint }],
      };
}

/** The folder with the recorded outputs of a lesson, as messages name it. Notes and guides share their folders, so each has its own place. */
export const recordingsFolder = ({
  file,
  slug,
  format,
  ...rest
}: Pick<LessonIR, "file" | "slug" | "format">): string => {
  if ("isGuide" in rest) return file.replace(/([^/]+)\.md$/, "recorded/$1");
  return file.replace(/[^/]+$/, format === "markdown" ? `recorded/notes/${slug}` : "recorded");
};
