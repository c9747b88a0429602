import { compileFunction } from "node:vm";

/** Runs a bundle with the modules of React, and returns its components by their names in the lesson. */
export type Evaluate = (require: (name: string) => unknown) => Readonly<Record<string, unknown>>;

/** The name of a bundle in stack traces. */
export const bundleName = "lesson-components";

/** Browsers lack the first three, so code that needs them must fail here too. A timer would keep the command from ending. */
const replaced = {
  process: undefined,
  Buffer: undefined,
  global: undefined,
  setTimeout: () => 0,
  setInterval: () => 0,
};

/** Prepares the code of a bundle for Node. This is not a sandbox: components are trusted like the lesson itself. */
export const evaluate =
  (code: string): Evaluate =>
  (require) => {
    const compiled = compileFunction(`return ${code}`, Object.keys(replaced), { filename: bundleName });
    return (compiled(...Object.values(replaced)) as Evaluate)(require);
  };
