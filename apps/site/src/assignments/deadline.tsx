/** Deadlines in the format of a language. Only the server writes them, because browsers differ in their formats. */
import { dateIn } from "@lightcone/base";

/** A deadline has no time zone. It is read and written as UTC, so that the zone of the machine cannot shift it. */
export const formatDeadline = (deadline: string, lang: string): string =>
  dateIn(lang, Date.parse(`${deadline.replace(" ", "T")}Z`), {
    dateStyle: "long",
    timeStyle: "short",
    hourCycle: "h23", // students mistake 12:00 AM for noon
    timeZone: "UTC",
  });

/** `lang` is the language of the message around the deadline. */
export const Deadline = ({ deadline, lang }: { readonly deadline: string; readonly lang: string }) => (
  <time dateTime={deadline}>{formatDeadline(deadline, lang)}</time>
);
