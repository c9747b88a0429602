/** Requests and calls for which a node of a scene has no route. */
import { isRecord } from "@lightcone/base";
import type { LessonCell, LessonIR } from "@lightcone/mdx";
import { parseCell, maskComments } from "@lightcone/cells";
import type { Execution } from "@lightcone/simulation";
import type { Problem } from "../course/problem.ts";

type Refusal = {
  readonly request: string;
  readonly node: string;
  readonly reason: string;
  readonly isFromClient: boolean;
};

export type Misdirected = Refusal & { readonly path: string };

/**
 * The first request that may have no route. A reply to a client has no status, but the refusal of an unknown path or method
 * names the path, unlike a refusal such as "sold out".
 */
export const misdirectedIn = (run: Execution): Misdirected | undefined =>
  refusalsIn(run).flatMap((refusal) => {
    const path = /^[A-Z]+ (\/[^\s?]*)/.exec(refusal.request)?.[1];
    return path !== undefined && refusal.reason.includes(path) ? [{ ...refusal, path }] : [];
  })[0];

function refusalsIn({ envelopes, messages, nodes }: Execution): Refusal[] {
  const sent = envelopes.flatMap(({ from, to, message }) => {
    const fields: unknown = messages[message];
    return isRecord(fields) ? [{ from, to, fields }] : [];
  });
  return sent.flatMap(({ from, to, fields: { type, id, outcome, result, status, body } }) => {
    const isRefusal =
      type === "Reply" ? outcome !== "ok" : type === "Answer" && (status === 404 || status === 405);
    if (!isRefusal) return [];
    const asked = sent.find((one) => one.from === to && one.to === from && one.fields["id"] === id)?.fields;
    const request = asked?.["operation"] ?? asked?.["request"];
    const reason = result ?? body;
    if (typeof request !== "string" || typeof reason !== "string") return [];
    return [
      {
        request,
        node: nodes[from]!,
        reason: reason.replace(/^"(.*)"$/, "$1"),
        isFromClient: type === "Reply",
      },
    ];
  });
}

/** The problem of a scene that runs the answer in `file`, or no answer. */
export function refusalProblem(
  lesson: LessonIR,
  scene: LessonCell,
  { request, node, reason, path, isFromClient }: Misdirected,
  file?: string,
): Problem {
  const exercise = lesson.exercises.find((one) => one.scene === scene.id);
  const answers = exercise ? [exercise.start, exercise.solution, ...exercise.right] : [];
  const callers = answers.flatMap((answer) => {
    const line = lineWith(answer.text, `//${node}${path}`);
    return line === null ? [] : { file: answer.file, line, column: 1 };
  });
  const caller = callers.find((one) => one.file === file);
  const requestLine = caller ? null : lineWith(scene.source, request);
  const line = requestLine ?? lineOfTable(scene, node);
  const inScene = { file: lesson.file, line: scene.position.line + line - 1, column: scene.position.column };
  const when = file === undefined ? "" : ` when the scene \`${scene.id}\` runs ${file}`;
  const where = caller ? ` on line ${caller.line} of that file` : "";
  return {
    // A path that several answers use is probably right.
    ...(caller && callers.length === 1 ? caller : inScene),
    message: `${node} refuses the request “${request}”${when}`,
    refused: { node, request, isFromClient },
    details: [`${node} answers “${reason}”.`],
    hint: `Correct the request${where}, or the routes of ${node}.`,
  };
}

function lineWith(source: string, text: string): number | null {
  const lines = maskComments(source).split("\n");
  const index = lines.findIndex((line) => line.includes(text));
  return index === -1 ? null : index + 1;
}

function lineOfTable({ source }: LessonCell, node: string): number {
  const parsed = parseCell(source);
  const declared = parsed.ok ? parsed.cell.declares : [];
  return declared.find(({ name }) => name === node)?.line ?? 1;
}
