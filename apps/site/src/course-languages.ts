import { findLesson } from "@lightcone/lessons";
import type { WholeCourse } from "@lightcone/lessons/load";

/** Gives each lesson, lab and term its language. Those that come with Lightcone stay English. */
export function withLanguages(whole: WholeCourse): WholeCourse {
  const { course, texts, labs, references } = whole;
  const marked = <Text extends object>(text: Text, own?: string): Text => {
    const language = own ?? ("reuse" in text ? undefined : course.language);
    return language === undefined ? text : { ...text, language };
  };
  return {
    ...whole,
    texts: texts.map((text) => marked(text, findLesson(course, text.slug)?.language)),
    labs: labs.map((lab) => marked(lab)),
    references: {
      ...references,
      definitions: references.definitions.map((term) => marked(term, term.language)),
    },
  };
}
