import { findLesson, languageOf } from "@lightcone/mdx";
import type { WholeCourse } from "@lightcone/mdx/load";

/** Gives each lesson, lab and term its language. Those that come with Lightcone stay English. */
export function withLanguages(whole: WholeCourse): WholeCourse {
  const { course, texts, labs, references } = whole;
  const marked = <Text>(text: Text, language: string | undefined): Text =>
    language === undefined ? text : { ...text, language };
  return {
    ...whole,
    texts: texts.map((text) => marked(text, languageOf(course, findLesson(course, text.slug)!))),
    labs: labs.map((lab) => (lab.reuse ? lab : marked(lab, course.language))),
    references: {
      ...references,
      definitions: references.definitions.map((term) => marked(term, term.language ?? course.language)),
    },
  };
}
