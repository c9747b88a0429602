import { createHash } from "node:crypto";
import { readFileSync, realpathSync, statSync } from "node:fs";
import { decodeText } from "@lightcone/lessons/load";

/** The questions of a compiler about files. */
export type Disk = {
  fileExists(path: string): boolean;
  directoryExists(path: string): boolean;
  /** The path itself if nothing exists there. */
  realpath(path: string): string;
  /** Undefined if there is no such file. */
  readFile(path: string): string | undefined;
};

/** Each key is a kind of question and a path, and each value is the answer. A text is represented by its hash. */
export type Testimony = Readonly<Record<string, string | boolean | null>>;

/** Reads the disk, once for each question, and keeps a record of all questions and answers. */
export type Witness = Disk & {
  testimony(): Testimony;
  /** Begins an empty record. The disk is still not read twice. */
  beginAgain(): void;
  /** Whether the answers are still the same. If so, a computation that asked only these questions has the same result. */
  confirms(testimony: Testimony): boolean;
};

const disk: Disk = {
  fileExists: (path) => attempt(() => statSync(path).isFile()) ?? false,
  directoryExists: (path) => attempt(() => statSync(path).isDirectory()) ?? false,
  realpath: (path) => attempt(() => realpathSync.native(path)) ?? path,
  readFile: (path) => attempt(() => textOf(readFileSync(path))),
};

/** A course's own module may be in UTF-16, which has zero bytes. */
function textOf(bytes: Buffer): string {
  const decoded = bytes.includes(0) ? decodeText(bytes, "") : null;
  return decoded?.ok ? decoded.value : bytes.toString().replace(/^\uFEFF/, "");
}

export function callWitness(): Witness {
  const answers = new Map<string, string | boolean | undefined>();
  /** Every lesson depends on the same megabytes of declarations, so each text is hashed once. */
  const statements = new Map<string, Testimony[string]>();
  const asked = new Set<string>();
  const answerTo = (question: string) => {
    const space = question.indexOf(" ");
    if (!answers.has(question))
      answers.set(question, disk[question.slice(0, space) as keyof Disk](question.slice(space + 1)));
    return answers.get(question);
  };
  const statementOn = (question: string) => {
    if (!statements.has(question)) statements.set(question, told(answerTo(question)));
    return statements.get(question) ?? null;
  };
  const ask = (kind: keyof Disk, path: string) => {
    const question = `${kind} ${path}`;
    asked.add(question);
    return answerTo(question);
  };
  return {
    fileExists: (path) => ask("fileExists", path) as boolean,
    directoryExists: (path) => ask("directoryExists", path) as boolean,
    realpath: (path) => ask("realpath", path) as string,
    readFile: (path) => ask("readFile", path) as string | undefined,
    testimony: () => Object.fromEntries([...asked].map((question) => [question, statementOn(question)])),
    beginAgain: () => asked.clear(),
    confirms: (testimony) =>
      Object.entries(testimony).every(([question, answer]) => statementOn(question) === answer),
  };
}

const told = (answer: string | boolean | undefined) =>
  typeof answer === "string" ? createHash("sha256").update(answer).digest("base64url") : (answer ?? null);

function attempt<Result>(look: () => Result): Result | undefined {
  try {
    return look();
  } catch {
    return undefined;
  }
}
