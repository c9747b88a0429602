import { examine, type Report } from "@lightcone/diagrams/reports";
import { decodeExport } from "@lightcone/mdx/encodings";
import { type Answer, refused, type Request } from "./messages.ts";
import { unpack } from "./unpack.ts";

/** The size of the largest file that the page reads, after unpacking. A tab has less memory than the command. */
export const mostBytes = 200_000_000;

/** The page hears of the progress at most this often. */
const progressMs = 200;

const damaged = "some bytes do not fit the byte order mark of this file: save it as UTF-8";

/** Reads and checks one file. The last answer is always the report. */
export async function answer({ content, options }: Request, send: (answer: Answer) => void): Promise<void> {
  let sentAt = -Infinity;
  let report: Report;
  try {
    const bytes = await unpack(content, mostBytes);
    const decoded = typeof bytes === "string" ? bytes : (decodeExport(bytes, { mayBeCut: true }) ?? damaged);
    report =
      typeof decoded === "string"
        ? refused(options.file, decoded)
        : examine(decoded.text, options, {
            onPartial: (partial) => send({ kind: "partial", report: partial }),
            onProgress(progress) {
              if (performance.now() - sentAt < progressMs) return;
              sentAt = performance.now();
              send({ kind: "progress", progress });
            },
          });
    send({ kind: "done", report });
  } catch (error) {
    const reason = `the check failed (${String(error)}). Try the command \`lightcone check-history\``;
    send({ kind: "done", report: refused(options.file, reason) });
  }
}
