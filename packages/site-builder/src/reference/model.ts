/** The data of `reference.json`, which `extract.ts` makes from the doc comments. */

export type EntryPoint = {
  /** The name in an import, such as `lightcone/protocols/raft`. Null for the globals of cells. */
  readonly module: string | null;
  /** Its page below `/docs/`, such as `protocols/raft`. */
  readonly slug: string;
  readonly comment: string;
  readonly items: readonly Item[];
};

/** An exported name. The name is also its anchor. */
export type Item = Declared & {
  readonly kind: "function" | "class" | "constant" | "type";
  /** The declaration without its body, as code. */
  readonly signature: string;
  /** The options of a function, or the fields of a type or class. The anchor of each is `item.member`. */
  readonly members: readonly Member[];
  /** Complete cells, with their imports. */
  readonly examples: readonly string[];
  /** The addresses below `/docs/` of the types that the signature and the members name. */
  readonly links: Readonly<Record<string, string>>;
  readonly line: number;
};

export type Member = Declared & {
  readonly type: string;
  readonly isOptional: boolean;
  /** The default value, as code. */
  readonly preset: string | null;
};

type Declared = {
  readonly name: string;
  /** Markdown, without the examples. */
  readonly comment: string;
  /** The file with the declaration, from the root of the repository. Empty if the repository has no such file. */
  readonly file: string;
};
