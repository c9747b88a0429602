/** The messages between the page and the worker that checks a file. */
import type { CheckedReport, ExamineOptions, ExamineProgress, Report } from "@lightcone/diagrams/reports";

export type Request = { readonly content: Blob; readonly options: ExamineOptions };

export type Answer =
  | { readonly kind: "loaded" }
  | { readonly kind: "progress"; readonly progress: ExamineProgress }
  | { readonly kind: "partial"; readonly report: CheckedReport }
  | { readonly kind: "done"; readonly report: Report };

/** The report on a file that the page could not give to the checker. */
export const refused = (file: string, reason: string): Report => ({
  kind: "unreadable",
  file,
  line: null,
  reason,
});
