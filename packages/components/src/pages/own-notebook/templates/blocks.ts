/** The parts of a template. A text or a source may begin and end with a line break, which is removed. */
import type { Block, InputBlock, NotebookDocument } from "@lightcone/mdx/notebook";

export type Template = {
  readonly id: string;
  /** One sentence for the list of templates. */
  readonly description: string;
  readonly notebook: NotebookDocument;
};

export const text = (source: string): Block => ({ kind: "text", source: source.trim() });

export const code = (id: string, title: string, source: string): Block => ({
  kind: "code",
  id,
  title,
  source: source.trim(),
  seed: 1,
  budget: 100_000,
  expectThrows: null,
  expectError: null,
});

export const input = (control: InputBlock["input"]): Block => ({ kind: "input", input: control });
