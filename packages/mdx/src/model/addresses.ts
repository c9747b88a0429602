import type { Position } from "./ir.ts";

/** An address as a text has it. */
export type WrittenAddress = {
  readonly url: string;
  /** A link leads to its address, and the page itself loads that of a medium or a frame. */
  readonly kind: "link" | "medium" | "frame";
  /** The text's file in messages. A relative address begins at its folder. */
  readonly file: string;
  readonly position: Position;
  readonly lacksDescription?: true;
  /** Whether a mistake in it is an error. */
  readonly isStrict?: true;
  /** `<a href>` in MDX may lead to other pages of the host, which the course does not know. */
  readonly isMdxTag?: true;
};

/** A file of the course that the site serves. */
export type PublishedFile = {
  /** From the folder of the course. */
  readonly path: string;
  /** From the root of the site, with percent signs. */
  readonly address: string;
  /** The file of the wrong answer whose feedback refers to it. The site serves it only together with that feedback. */
  readonly wrongAnswer?: string;
};

export type Target = {
  /** Null if the address leads nowhere: the page then shows only the text. */
  readonly url: string | null;
  /** The page may not load it, and shows a link instead. */
  readonly isLink?: true;
  /** The file's own name, if the site serves it under another one. */
  readonly download?: string;
};

/** The reader of a course adds this to each lesson and lab. */
export type Linked = {
  /** The addresses that pages replace, by `targetKey`. */
  readonly targets?: Readonly<Record<string, Target>>;
  readonly published?: readonly PublishedFile[];
};

export const targetKey = ({ file, kind, url }: Pick<WrittenAddress, "file" | "kind" | "url">): string =>
  `${kind} ${file.replace(/[^/]*$/, "")} ${url}`;
