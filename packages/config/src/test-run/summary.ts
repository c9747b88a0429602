/** The first and the last lines of a test run. */
import type { Part, Suite } from "./parts.ts";
import type { PartResult } from "./run-part.ts";

/** More commands would push the table off the screen. */
const mostCommands = 10;

export function duration(seconds: number): string {
  const whole = Math.round(seconds);
  if (whole < 60) return `${whole} s`;
  return whole % 60 === 0 ? `${whole / 60} min` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

export const estimate = (seconds: number): string =>
  `about ${duration(seconds < 120 ? seconds : Math.round(seconds / 60) * 60)}`;

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

export const announcement = (parts: readonly Part[]): string =>
  `The tests take ${estimate(sum(parts.map(({ seconds }) => seconds)))} on two cores. Unchanged parts are cached.`;

/** The parts that a suite has, and how to choose some. */
export function usage({ command, parts }: Suite): string {
  const rows = parts.map(
    ({ name, covers, seconds }) => `  ${name.padEnd(10)}${covers} (${estimate(seconds)})`,
  );
  return [
    `\`${command}\` runs all these parts, and \`${command} -- PART...\` only some:`,
    ...rows,
    "To run the tests of one package or file, write `npx vitest run PATH`.",
  ].join("\n");
}

export function summary({ isDeep }: Suite, results: readonly PartResult[]): string {
  const rows = results.map(({ name, seconds, isCached, passed, failed }) => {
    const notes = [
      passed > 0 && `${passed} ${passed === 1 ? "test" : "tests"} passed`,
      passed === 0 && failed.length === 0 && "all checks passed",
      failed.length > 0 && `${failed.length} failed`,
      isCached && "cached",
    ];
    const mark = failed.length === 0 ? "✓" : "✗";
    return `${mark} ${name.padEnd(10)}${duration(seconds).padStart(11)}  ${notes.filter(Boolean).join(", ")}`.trimEnd();
  });
  const failed = results.flatMap((result) => result.failed);
  const atDepth = (command: string) =>
    isDeep ? command.replace(/^(.* && (?=npx playwright))?/, "$1LIGHTCONE_DEEP=1 ") : command;
  const commands = [...new Set(failed)].map((command) => `  ${atDepth(command)}`);
  const more = commands.length > mostCommands ? ` (the first ${mostCommands} of ${commands.length})` : "";
  return [
    ...rows,
    `  ${"all".padEnd(10)}${duration(sum(results.map(({ seconds }) => seconds))).padStart(11)}`,
    `${sum(results.map(({ passed }) => passed))} passed, ${failed.length} failed`,
    ...(failed.length > 0
      ? ["", `To repeat only what failed${more}:`, ...commands.slice(0, mostCommands)]
      : []),
  ].join("\n");
}
