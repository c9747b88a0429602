/** The games of the real course, as they are recorded. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

export type PlayStep = string | { readonly set: Readonly<Record<string, string | number | boolean>> };
type Goal = { readonly solution?: readonly PlayStep[] };
type Execution = { readonly appearance?: { readonly goal?: Goal } };
type Recording = {
  readonly outputs: { readonly shown?: { readonly data: Execution | { execution: Execution }[] } }[];
};

/** The cells with a game in the lesson in this folder. */
export const gamesIn = (folder: string): readonly string[] =>
  readdirSync(join(folder, "recorded"))
    .filter((name) => name.endsWith(".json"))
    .map((name) => basename(name, ".json"))
    .filter((cell) => goalOf(folder, cell) !== undefined);

export function solutionOf(folder: string, cell: string): readonly PlayStep[] {
  const solution = goalOf(folder, cell)?.solution;
  if (solution === undefined) throw new Error(`The recording of ${cell} has no solution.`);
  return solution;
}

/** Of runs side by side, the tests play the last one. */
function goalOf(folder: string, cell: string): Goal | undefined {
  const { outputs } = JSON.parse(readFileSync(join(folder, "recorded", `${cell}.json`), "utf8")) as Recording;
  const data = outputs.find(({ shown }) => shown)?.shown?.data;
  return (Array.isArray(data) ? data.at(-1)?.execution : data)?.appearance?.goal;
}
