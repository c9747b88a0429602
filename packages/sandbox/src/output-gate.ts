import type { Output } from "@lightcone/cells/runtime";
import { limits, measured, sizeOf } from "./limits.ts";

/** The output that replaces everything over the limits. The space for it also covers the envelope of a message. */
export const leftOut: Output = {
  kind: "console",
  level: "error",
  text: "The remaining output is left out, because it is too large for the page or is not plain data. Show or print less.",
};

/**
 * Keeps the outputs of a run within the limits of the page. The returned function gives the output to send: a copy,
 * because the cell could change the original; `leftOut` for the first output over the limits; and null after that.
 */
export function outputGate(): (output: Output) => Output | null {
  let size = sizeOf(leftOut);
  let count = 1;
  let isFull = false;
  return (output) => {
    if (isFull) return null;
    const plain = measured(output);
    size += plain?.size ?? Infinity;
    count += 1;
    isFull = size > limits.size || count > limits.outputs;
    return isFull ? leftOut : (plain!.copy as Output);
  };
}
