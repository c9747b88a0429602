/**
 * Releases up to 1.2.0 gave advice that could not explain a failure, chose other events for its story, and cut long prints
 * at their end. Their recordings remain valid, also if a cell has printed a whole judgment as text.
 */

const advice =
  /\n {2}.*(?:takes effect only once|`redirect` instead of `refuse`|a new one for each call)\.$/gm;
const story = /\n {2}Events that led to it:(?:\n {4}At .*)+/g;
const lastUsefulEvent = / ?The last useful event was at [\d.]+ ms, when .*?\.(?= |$)/gm;
const prints = /\n {2}Prints:(?:\n {4}.*)+/g;

/** The length of a print that has lost its end, with the ellipsis. */
const cutLength = 1_001;

const oftenWrong =
  /Request \S+, .* the same id: check|`redirect` instead of `refuse`|changed its [^.]*“waits for”/g;
const aborted = "was aborted before it was sent";

/** Whether a text has lost a sentence that those releases gave without evidence, or has gained the one that they lacked. */
export function isAdviceCorrected(before: string, now: string): boolean {
  const hasLostOne = [...before.matchAll(oftenWrong)].some(([sentence]) => !now.includes(sentence));
  return hasLostOne || (now.includes(aborted) && !before.includes(aborted));
}

/** The end of a story in which an async service gives a wrong answer. Such a story now follows the value. */
const answerOfService = /(?:continues at|\(call) .*(?:\n {4}At .*)* receives Reply .*$(?!\n {4})/m;

/** Both texts without the parts of a judgment that differ for these reasons. */
export function withoutChangedAdvice(before: string, now: string): readonly [string, string] {
  const hasCutPrint = before.match(prints)?.some((lines) => lines.length > cutLength && /…$/m.test(lines));
  const parts = [
    ...(isAdviceCorrected(before, now) ? [advice, story] : []),
    ...(answerOfService.test(before) ? [story] : []),
    ...(before.includes("“waits for”") ? [lastUsefulEvent] : []),
    ...(hasCutPrint ? [prints] : []),
  ];
  const rest = (text: string) => parts.reduce((kept, part) => kept.replace(part, ""), text);
  return [rest(before), rest(now)];
}

/** Whether a print that had lost its end is the same up to its first shortened string. */
export function isShortenedPrint(before: string, now: string): boolean {
  const end = now.indexOf('…" (');
  return (
    before.length === cutLength && before.endsWith("…") && end > 0 && before.startsWith(now.slice(0, end))
  );
}
