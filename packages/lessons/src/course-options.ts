/** The keys of `course.json` that say what its lessons must have, and what they may load. */
import { z } from "zod";

const rule = z.boolean({ error: "Write `true` or `false`." }).optional();
const hosts =
  'Write `"allowedHosts"`, a list such as `["upload.wikimedia.org"]`, without https:// or a path.';

export const courseOptions = z.object({
  /** The editorial rules that `check` enforces. All are off by default. */
  rules: z
    .strictObject(
      { numberSources: rule, objectives: rule, takeaways: rule, unusedReferences: rule },
      { error: 'Write `"rules"` like this: `{ "takeaways": true }`.' },
    )
    .optional(),
  /** The hosts from which pages may load pictures and videos. */
  allowedHosts: z
    .array(
      z
        .string({ error: hosts })
        .toLowerCase()
        .regex(/^[a-z\d-]+(?:\.[a-z\d-]+)*(?::\d+)?$/, { error: hosts }),
      { error: hosts },
    )
    .optional(),
});

export type CourseOptions = Readonly<z.infer<typeof courseOptions>>;
