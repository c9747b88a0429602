/** Finds the numbers of a service that may be timeouts or lifetimes. A lifetime often has no timer, and is only compared with the clock. */
import { listNumbers } from "@lightcone/cells/numbers";

const unitsMs = { ms: 1, s: 1_000, m: 60_000 };

/** A text such as "10000", "30s" or "2 minutes". */
const QUOTED = /["'`](\d+(?:\.\d+)?) ?(ms|s|m|)(?:ec|econd|in|inute|)s?["'`]/g;

const NAMES_OF_SECONDS = /sec(?:ond|s?\b)|_s\b|ttl|expir|(?<!re)lease|max[-_]?age|setex|retry-after/i;
const NAMES_OF_MINUTES = /minute|_mins?\b|mins\b/i;
const NAMES_OF_MILLISECONDS = /Ms\b|_MS\b|\bms\b|illis/;

/** The possible times in milliseconds, in the user's own code and in its environment. */
export function listWrittenTimes(code: string, env: Readonly<Record<string, string>>): number[] {
  const settings = Object.entries(env).map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  const lines = [...code.split("\n"), ...settings];
  return [...new Set([...listNumbers(code), ...lines.flatMap(listTimesInLine)])];
}

/** A number without a unit may have the one that the names in its line suggest. */
function listTimesInLine(line: string): number[] {
  const texts = [...line.matchAll(QUOTED), ...line.matchAll(/max-?age=(\d+)()/g)];
  const written = texts.map(([, digits, unit]) => Number(digits) * unitsMs[(unit || "ms") as "ms"]);
  const unitMs = guessUnitMs(line);
  if (unitMs === null) return written;
  const counts = [...written, ...listNumbers(line)].filter((count) => !isStatus(count));
  return [...written, ...counts.map((count) => count * unitMs)];
}

function guessUnitMs(line: string): number | null {
  if (NAMES_OF_MINUTES.test(line)) return unitsMs.m;
  return NAMES_OF_SECONDS.test(line) && !NAMES_OF_MILLISECONDS.test(line) ? unitsMs.s : null;
}

const isStatus = (number: number): boolean => number >= 200 && number <= 204;
