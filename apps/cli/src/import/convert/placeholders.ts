/** Code, formulas and finished conversions are replaced by placeholders, so that no rule changes them. */
export type Fence = { readonly marker: string; readonly info: string; readonly body: readonly string[] };

/** Unicode reserves these characters for the internal use of programs. */
export const reserved = /[\uFDD0-\uFDD2]/g;
const anyPlaceholder = /[\uFDD0\uFDD1](\d+)\uFDD2/g;
export const blockPlaceholder = /(\uFDD1\d+\uFDD2)/;

export class Placeholders {
  readonly #values: (string | (() => readonly string[]))[] = [];
  readonly #infos = new Map<string, string>();
  readonly #sources = new Map<string, string>();

  /** A placeholder for a part of one line. */
  inline(text: string): string {
    return `\uFDD0${this.#values.push(text) - 1}\uFDD2`;
  }

  /** A placeholder for whole lines. They are computed only if the page shows them, so hidden parts bring no files along. */
  block(lines: () => readonly string[], info = "", source = ""): string {
    const placeholder = `\uFDD1${this.#values.push(lines) - 1}\uFDD2`;
    this.#infos.set(placeholder, info);
    this.#sources.set(placeholder, source);
    return placeholder;
  }

  /** The words after the opening marker, if the line stands for a fence. */
  infoOf(line: string): string {
    return this.#infos.get(line) ?? "";
  }

  /** The text about as it was written. Unlike `restore`, this converts nothing. */
  sourceOf(text: string): string {
    return text.replace(anyPlaceholder, (placeholder, index: string) => {
      const value = this.#values[Number(index)]!;
      return ` ${typeof value === "string" ? value : this.#sources.get(placeholder)} `;
    });
  }

  restore(text: string): string {
    return text.replace(anyPlaceholder, (_, index: string) => {
      const value = this.#values[Number(index)]!;
      return this.restore(typeof value === "string" ? value : value().join("\n"));
    });
  }
}
