/** Releases before 2.0 also let code write `@lightcone/simulation` for `lightcone/simulation`. Stored code still has such imports. */
import { hashText } from "./exercises/hash.ts";
import { tokenize } from "./patterns/tokens.ts";

const formerPrefix = "@lightcone/";

export const isFormerName = (module: string): boolean => module.startsWith(formerPrefix);

/** Tells whoever wrote a former name what to write instead. */
export const adviseRenaming = (module: string): string =>
  `Replace "${module}" with "${module.slice("@".length)}". The names of Lightcone's modules no longer begin with "@".`;

const beforeSpecifier = /(?<![\w$.])(?:from|import|import\s*\()$/;

/** Stored code with today's names in its imports. Other strings and comments stay as they are. The code may be unfinished. */
export function renameImports(source: string): string {
  if (!source.includes(formerPrefix)) return source;
  let renamed = "";
  /** The end of the code so far, without comments. */
  let before = "";
  for (const { kind, text } of tokenize(source, Infinity)) {
    const isSpecifier =
      kind === "string" && isFormerName(text.slice(1)) && beforeSpecifier.test(before.trimEnd());
    renamed += isSpecifier ? text.replace("@", "") : text;
    before += kind === "comment" ? " " : text;
    before = before.replaceAll(/\s+/g, " ").slice(-20);
  }
  return renamed;
}

/** Whether a stored hash is that of this code, with today's names of modules or with the former ones. */
export function matchesHash(source: string, hash: string | undefined): boolean {
  const former = source.replaceAll(/(["'])lightcone\//g, `$1${formerPrefix}`);
  return hash === hashText(source) || hash === hashText(former);
}

type Answer = {
  readonly exercise: string;
  readonly answer: string;
  uses?: Readonly<Record<string, string>> | undefined;
  cells?: readonly { readonly id: string; readonly hash: string }[];
};

/** An answer of a receipt with today's names. Its hash follows, so that the answer does not seem to be edited. */
export function renameAnswerImports<Given extends Answer>(given: Given): Given {
  const renamed = { ...given, answer: renameImports(given.answer) };
  if (given.uses) {
    const uses = Object.entries(given.uses).map(([id, source]) => [id, renameImports(source)]);
    renamed.uses = Object.fromEntries(uses);
  }
  if (given.cells) {
    const hash = hashText(given.answer);
    renamed.cells = given.cells.map((cell) =>
      cell.id === given.exercise && cell.hash === hash ? { ...cell, hash: hashText(renamed.answer) } : cell,
    );
  }
  return renamed;
}
