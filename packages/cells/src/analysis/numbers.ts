/** Finds the numbers in code, at which the opponent and `testService` aim their sizes and times. */
import { maskCommentsAndLiterals } from "./mask.ts";

const NUMBER = String.raw`\d[\d_]*(?:\.\d+)?(?:e\d+)?`;

/** Such as `5 * 60_000`. */
const PRODUCT = new RegExp(String.raw`(?<![\w$.])${NUMBER}(?:\s*\*\s*${NUMBER})*`, "g");

/** The distinct numbers and products of numbers outside of comments and texts, in ascending order. */
export function listNumbers(source: string): number[] {
  const products = maskCommentsAndLiterals(source).match(PRODUCT) ?? [];
  const values = products.map((text) =>
    text.split("*").reduce((product, factor) => product * Number(factor.replaceAll("_", "")), 1),
  );
  return [...new Set(values)].filter(Number.isFinite).sort((a, b) => a - b);
}
