import type { Page } from "../source/page.ts";
import type { Site } from "../source/site.ts";
import type { Placeholders } from "./placeholders.ts";

/** Everything that a rule needs while one page is converted. */
export type Context = {
  readonly site: Site;
  readonly page: Page;
  /** The file of the text at hand: the page, or a file that it includes. */
  readonly file: string;
  readonly placeholders: Placeholders;
  /** The paths behind the names that an MDX page imports. */
  readonly imports: Map<string, string>;
  /** Lists something that was not converted, at the line that contains `source`. */
  readonly report: (source: string, message: string) => void;
  /** Holds the page back, because it may show something private. `reason` continues "a draft, because". */
  readonly doubt: (source: string, reason: string) => void;
  /** Notes that some text is left out on purpose, so that its words do not count as lost. */
  readonly leaveOut: (source: string) => void;
  /** The address of a file's copy. A file is copied only if a page asks for its address. */
  readonly addressOf: (file: string) => string;
  /** Adds a footnote, and returns its mark. */
  readonly footnote: (markdown: string) => string;
  /** Converts text as it was written. */
  readonly convert: (text: string) => string[];
  /** Converts another file, or the part of it that `select` returns. */
  readonly include: (source: string, path: string, select?: (text: string) => string | null) => string[];
  /** These two convert text whose code is already replaced by placeholders. */
  readonly blocks: (lines: readonly string[]) => string[];
  readonly inline: (text: string) => string;
};

/** Converts the block that begins at a line, and says where the next one begins. Null if the rule does not apply. */
export type BlockRule = (
  lines: readonly string[],
  at: number,
  context: Context,
) => { readonly output: readonly string[]; readonly next: number } | null;
