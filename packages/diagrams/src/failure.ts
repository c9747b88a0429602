/** The words of a failed check, without the code that draws it. */
export { failureHeadline } from "./failure/headline.ts";
