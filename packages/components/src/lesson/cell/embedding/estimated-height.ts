import type { CellResult, Output } from "../../../session/result.ts";

/** Heights in CSS pixels, in a frame that is 800 pixels wide. `around` is the title, the bar, the inputs and the footer. */
const heights = { around: 220, task: 260, line: 22, picture: 420, least: 400, most: 1200 } as const;

/** The height of an embed for sites that ignore its reports. If the content is higher, it scrolls. */
export function estimatedHeight(source: string, recorded: CellResult | null, isExercise: boolean): number {
  const outputs = (recorded?.outputs ?? []).reduce((sum, output) => sum + heightOf(output), 0);
  const sum = heights.around + (isExercise ? heights.task : 0) + linesIn(source) * heights.line + outputs;
  return Math.min(heights.most, Math.max(heights.least, sum));
}

const heightOf = (output: Output): number =>
  output.kind === "shown" ? heights.picture : heights.line * ("text" in output ? linesIn(output.text) : 1);

const linesIn = (text: string) => text.split("\n").length;
