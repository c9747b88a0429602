import { feedbackMessages, numberIn, translator, type Translator } from "@lightcone/base";

/** Students read their feedback in the language of the course. */
export type Wording = Translator<typeof feedbackMessages>;

/** For the instructor's tables, and for the autograder. */
export const inEnglish: Wording = translator(feedbackMessages);

/** The first words of a comment, by which a later run recognizes it. */
export const openingIn = (t: Wording): string => t("opening");

/** For example, "Bewertung 56,25". */
export const labelMark = (mark: number, t: Wording): string =>
  `${t("markLabel")} ${numberIn(t.mark("markLabel").lang, mark, false)}`;

/** Every text that the message `opening` has had in our languages. Gradebooks contain them, so add to the list but remove none. */
export const ourOpenings = ["Automatic feedback:", "Automatische Rückmeldung:", "Comentarios automáticos:"];

/** The messages that tell a student why a file or an answer was not judged. */
export const unjudgedCauses = [
  "otherAssignment",
  "otherTask",
  "emptyReceipt",
  "unreadableReceipt",
  "notReceipt",
] as const;

export type UnjudgedCause = (typeof unjudgedCauses)[number];
