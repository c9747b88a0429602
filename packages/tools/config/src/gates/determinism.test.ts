import { layers } from "../../layers.mjs";
import { testLint, type LintCase } from "./lint-cases.ts";

const randomness = "Let the kernel choose";
const time = "Use the virtual time";
const locale = "Compare code units";
const rounding = "differ between engines";

const kernel = "packages/simulation/src/*.ts";
const diagram = "packages/diagrams/src/*.ts";
const serviceExercise = "content/lessons/a/exercises/pay-for-order/*.ts";

const inexact =
  "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh";

testLint([
  // Exactly the pure layers have the rules, and their tests do not.
  ...Object.values(layers).map(({ folder, platform }): LintCase => [
    `${folder}/src/*.ts`,
    "Date.now();",
    platform === "pure" ? time : undefined,
  ]),
  ["packages/simulation/src/*.test.ts", "Math.log(Math.random() + Date.now());"],

  ...[kernel, diagram, "content/lessons/a/exercises/b/*.ts"].flatMap((path): LintCase[] => [
    [path, "Math.random();", randomness],
    [path, "export const { random } = Math;", randomness],
    [path, "new Date();", time],
  ]),
  [serviceExercise, "export const deadline = Date.now() + Math.random();"],

  ...[kernel, diagram, serviceExercise].flatMap((path): LintCase[] => [
    [path, "globalThis.Date.now();", time],
    [path, 'new Intl.NumberFormat("en");', locale],
    [path, '"a".localeCompare("b");', locale],
    [path, "(1).toLocaleString();", locale],
  ]),

  // Rounding matters only where a fingerprint depends on it.
  ...inexact.split(" ").map((name): LintCase => [kernel, `Math.${name}(2);`, rounding]),
  ["packages/protocols/src/*.ts", "Math.log(2);", rounding],
  ["packages/protocols/evidence/*.ts", "Math.log(2);", rounding],
  [kernel, "Math.floor(Math.sqrt(2));"],
  [diagram, "Math.sin(1);"],
]);
