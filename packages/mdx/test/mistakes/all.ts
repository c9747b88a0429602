/** All mistakes, by the part of a course in which they are. */
import { assignments } from "./assignments.ts";
import { cells } from "./cells.ts";
import { components } from "./components.ts";
import { course } from "./course.ts";
import { elements } from "./elements.ts";
import { exercises } from "./exercises.ts";
import { files } from "./files.ts";
import { inputs } from "./inputs.ts";
import { links } from "./links.ts";
import { markdown } from "./markdown.ts";
import { metadata } from "./metadata.ts";
import { notation } from "./notation.ts";
import { questions } from "./questions.ts";
import { references } from "./references.ts";
import { sharedParts } from "./shared-parts.ts";
import { syntax } from "./syntax.ts";
import { theme } from "./theme.ts";

export const mistakes = {
  assignments,
  syntax,
  elements,
  markdown,
  notation,
  sharedParts,
  links,
  cells,
  metadata,
  inputs,
  exercises,
  questions,
  course,
  references,
  files,
  theme,
  components,
} as const;
