/** The end of the report, which accounts for every file. */
import { posix } from "node:path";
import { counted, mapMarkdown } from "@lightcone/base";
import type { Notice } from "./report.ts";

export type Outcome = {
  readonly destination: string;
  /** How many copies are new, updated, unchanged and edited. */
  readonly counts: Readonly<Record<string, number>>;
  readonly published: number;
  readonly drafts: number;
  readonly attachments: number;
  /** The number of public lessons whose original is gone. */
  readonly orphans: number;
  /** The files that are neither notes nor used by one. */
  readonly unused: readonly string[];
  /** Whether a draft would be published by `--publish`. */
  readonly hasDoubts: boolean;
  readonly seemsForeign: boolean;
};

export function summaryOf(outcome: Outcome, notices: readonly Notice[]): string[] {
  const { destination, counts, published, drafts, attachments, unused } = outcome;
  const totals = Object.entries(counts).flatMap(([name, count]) => (count > 0 ? [`${count} ${name}`] : []));
  const filesWith = (test: (notice: Notice) => boolean) =>
    new Set(notices.filter(test).map(({ file }) => file));
  const skipped = filesWith(({ kind, isFailure }) => kind === "skipped" || isFailure === true);
  const changed = filesWith(({ file, kind }) => kind === undefined && !skipped.has(file));
  const trimmed = filesWith(({ kind }) => kind === "hidden");
  const hosts = [...new Set(notices.flatMap(({ host }) => host ?? []))].sort();
  const others = unused.filter((file) => !skipped.has(file));
  return [
    `Lessons in ${destination}: ${totals.join(", ") || "none"}. Pictures and handouts: ${attachments}.`,
    `  Published:    ${published}`,
    `  Held back:    ${drafts}${drafts > 0 ? ", as drafts; the reasons are above" : ""}`,
    `  Skipped:      ${skipped.size}${others.length > 0 ? `, and ${counted(others.length, "file")} that no note uses (${kindsOf(others)})` : ""}`,
    `  Needs a look: ${changed.size + outcome.orphans}${trimmed.size > 0 ? `. Hidden parts were left out of ${counted(trimmed.size, "note")}` : ""}`,
    ...(outcome.hasDoubts
      ? [
          "A draft may show what its original hid, so read it first.",
          'To publish a draft, import again with `--publish FILE`, or remove "draft: true" from its copy.',
        ]
      : []),
    ...(hosts.length > 0
      ? [`To show the pictures of other hosts, add to course.json: "allowedHosts": ${JSON.stringify(hosts)}`]
      : []),
    ...(outcome.seemsForeign
      ? ['The notes do not look English. Give course.json their language, such as "language": "de".']
      : []),
    "Next, run `lightcone check`, and read the pages with `lightcone dev`.",
  ];
}

const mostKinds = 5;

/** The most common endings, such as `12 .py, 3 .png`. */
function kindsOf(files: readonly string[]): string {
  const kinds = [...Map.groupBy(files, (file) => posix.extname(file).toLowerCase() || "without an ending")]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([ending, group]) => `${group.length} ${ending}`);
  return [...kinds.slice(0, mostKinds), ...(kinds.length > mostKinds ? ["…"] : [])].join(", ");
}

/** English prose has one of these words in about every eight. */
export function seemsForeign(texts: readonly string[]): boolean {
  const words = texts.flatMap(
    (text) =>
      mapMarkdown(text, { dialect: "markdown", block: () => "" })
        .slice(0, 5000)
        .match(/\p{Script=Han}|\p{L}+/gu) ?? [],
  );
  const common = words.filter((word) => /^(?:the|of|and|to|is|that|with|for)$/i.test(word));
  return words.length >= 150 && common.length < 0.03 * words.length;
}
