/** Changes of a text that keep its lines. They must be made from left to right, apart from texts that are filled in later. */
type Edit = { readonly start: number; readonly end: number; text: string };

/** Gives the text between two offsets of the original code. */
export type Slices = Pick<string, "slice">;

export class Edits {
  private readonly code: Slices;
  private readonly edits: Edit[] = [];

  constructor(code: Slices) {
    this.code = code;
  }

  /** The text has no line break. The result can be changed until `result` is read. */
  insert(at: number, text: string): { text: string } {
    return this.replace(at, at, text);
  }

  replace(start: number, end: number, text: string): { text: string } {
    const edit = { start, end, text: text + this.code.slice(start, end).replace(/[^\n]/g, "") };
    this.edits.push(edit);
    return edit;
  }

  get result(): string {
    const { code, edits } = this;
    const pieces = edits.map(({ start, text }, place) => code.slice(edits[place - 1]?.end, start) + text);
    return pieces.join("") + code.slice(edits.at(-1)?.end);
  }

  get changes(): Change[] {
    return this.edits.map(({ start, end, text }) => [start, end, text.length]);
  }
}

/** The original text between two offsets has become a text of this length. */
export type Change = readonly [start: number, end: number, length: number];

/** The offset in the original text for one in the result of these changes. */
export function originalOffset(offset: number, changes: readonly Change[]): number {
  let shift = 0;
  for (const [start, end, length] of changes) {
    if (offset - shift < start + length) return Math.min(offset - shift, start);
    shift += length - (end - start);
  }
  return offset - shift;
}
