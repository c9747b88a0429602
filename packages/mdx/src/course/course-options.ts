/** The keys of `course.json` that say how its lessons are written, and what they may load. */
import { z } from "zod";
import type { CourseOptions } from "../model/ir.ts";
import { isLanguageTag } from "../translations/language-tag.ts";

const flag = z.boolean({ error: "Write `true` or `false`." }).optional();
const hosts =
  'Write `"allowedHosts"`, a list such as `["upload.wikimedia.org"]`, without https:// or a path.';

const language = 'Write `"language"` as a language tag, such as "de", "pt-BR" or "zh-Hans".';

export const languageTag = z.string({ error: language }).refine(isLanguageTag, { error: language });

export const courseOptions = z.object({
  language: languageTag.optional(),
  rules: z
    .strictObject(
      {
        numberSources: flag,
        objectives: flag,
        takeaways: flag,
        unusedReferences: flag,
        fairOptions: flag,
      },
      { error: 'Write `"rules"` like this: `{ "takeaways": true }`.' },
    )
    .optional(),
  shuffleOptions: flag,
  allowedHosts: z
    .array(
      z
        .string({ error: hosts })
        .toLowerCase()
        .regex(/^[a-zA-Z\d-]+(?:\.[a-zA-Z\d-]+)*(?::\d+)?$/, { error: hosts }),
      { error: hosts },
    )
    .optional(),
}) satisfies z.ZodType<CourseOptions>;
