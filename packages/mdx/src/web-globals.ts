/** Declarations of the globals beyond the language that cells have everywhere: in a page, in a check and during grading. */
export const webGlobalTypes: string = `
/** Makes a deep copy of plain data. A handler may change a copy of its state, and return it. */
declare function structuredClone<Value>(value: Value): Value;

/** Turns text into its bytes in UTF-8. */
declare class TextEncoder {
  encode(text?: string): Uint8Array;
}

/** Turns bytes in UTF-8 into text. */
declare class TextDecoder {
  constructor(encoding?: string);
  decode(bytes?: Uint8Array | ArrayBuffer): string;
}
`;

/** The console of cells. */
export const consoleDeclaration: string = `declare const console: Readonly<Record<"log" | "debug" | "info" | "warn" | "error" | "table" | "assert" | "count" | "countReset" | "dir" | "group" | "groupCollapsed" | "groupEnd" | "time" | "timeEnd" | "timeLog" | "trace", (...values: readonly unknown[]) => void>>;`;
