/** The words and the place of a failed check, without the code that draws it. */
export { historyOf, placeOfFailure } from "./failure/place.ts";
export { stepTable } from "./failure/step-table.ts";
export { detailsOf, failuresFirst, failureWords, markOf, withoutRepeatedError } from "./failure/words.ts";
export { translatedFinding } from "./failure/translated.ts";
