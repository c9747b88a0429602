import { plural } from "@lightcone/base";

/** Something that the author should know about a file of the notes. */
export type Notice = {
  readonly file: string;
  readonly line?: number;
  readonly message: string;
  /** Whether the file could not be read at all. */
  readonly isFailure?: boolean;
  /** Without a kind, the page has changed in a way that needs a look. "hidden" parts were hidden in the original too. */
  readonly kind?: "skipped" | "held" | "hidden";
  /** The host of a picture that the course does not allow. */
  readonly host?: string;
};

/** A message about more files than this is printed once, above the list of their places. */
const mostRepetitions = 2;

/** One line for each message about a file, in the order of the files. Repeated messages come last. */
export function formatNotices(notices: readonly Notice[], nameOf: (file: string) => string): string[] {
  const sorted = notices.toSorted(
    (a, b) => a.file.localeCompare(b.file, "en") || (a.line ?? 0) - (b.line ?? 0),
  );
  const inFiles = [...Map.groupBy(sorted, ({ file, message }) => `${file}\n${message}`).values()].map(
    (group) => ({
      ...group[0]!,
      lines: [...new Set(group.flatMap(({ line }) => line ?? []))],
    }),
  );
  const byMessage = Map.groupBy(inFiles, ({ message }) => message);
  const markOf = ({ isFailure }: Notice) => (isFailure ? "✗" : "!");
  const single = inFiles
    .filter(({ message }) => byMessage.get(message)!.length <= mostRepetitions)
    .map((notice) => {
      const [line = "", ...others] = notice.lines;
      const more =
        others.length === 0 ? "" : ` Also on ${plural(others.length, "line")} ${others.join(", ")}.`;
      return `${markOf(notice)} ${nameOf(notice.file)}:${line} ${notice.message}${more}`;
    });
  const repeated = [...byMessage]
    .filter(([, group]) => group.length > mostRepetitions)
    .flatMap(([message, group]) => [
      `${markOf(group[0]!)} ${group.length} files: ${message}`,
      ...group.map(
        ({ file, lines }) => `    ${nameOf(file)}${lines.length > 0 ? `:${lines.join(", ")}` : ""}`,
      ),
    ]);
  return [...single, ...repeated];
}
