import { plural } from "@lightcone/base";
import type { Claim } from "@lightcone/protocols/claim";
import { Mistake } from "@lightcone/simulation";
import { chosen, noClaims, withParameters } from "./choose.ts";
import { loadShownClaims } from "./shown-claims.ts";
import { isFailure, outcomesOf, withoutRepetition, type ClaimResult } from "./outcomes.ts";
import { startComputers } from "./over-cores.ts";
import type { CommandContext, ReproduceCommand } from "../command/arguments.ts";
import { describeClaim } from "./describe-claim.ts";

/**
 * Computes claims and prints the published figures beside ours. Each claim is printed as soon as it and all claims before it are
 * computed. The exit status is 0, or 1 if a claim does not hold, or 2 if the arguments are wrong.
 */
export async function reproduce(
  { prefix, isJson, parameters }: ReproduceCommand,
  { course, print, locate }: CommandContext,
): Promise<number> {
  const loaded = await loadShownClaims(course, locate);
  if (typeof loaded === "string") return refuse(print, loaded);
  const { modules, claims } = loaded;
  if (claims.length === 0) return refuse(print, noClaims);
  const selected = chosen(claims, prefix);
  if (typeof selected === "string") return refuse(print, selected);
  const asked = withParameters(selected, parameters);
  if (typeof asked === "string") return refuse(print, asked);

  const computers = startComputers();
  try {
    const computing = asked.map((each) => outcomesOf(each, modules, computers));
    for (const one of computing) one.catch(() => {}); // the loop below reports errors, in order
    const isFree = Object.keys(parameters).length > 0;
    const merged = isFree
      ? byClaim(
          asked.map(({ claim }) => claim),
          await Promise.all(computing),
        )
      : null;
    const all: ClaimResult[] = [];
    for (const [place, { claim }] of asked.entries()) {
      const outcomes = merged ? merged[place]! : await computing[place]!;
      all.push(...outcomes);
      if (!isJson && outcomes.length > 0) print(describeClaim(claim, outcomes));
    }
    if (isJson) print(`${JSON.stringify(all, null, 2)}\n`);
    else print(`${summary(asked.length, all)}\n`);
    return all.some(isFailure) ? 1 : 0;
  } catch (error) {
    if (error instanceof Mistake) return refuse(print, error.message);
    throw error;
  } finally {
    await computers.end();
  }
}

/** The outcomes of each claim. Figures that several claims share are listed with one of them. */
function byClaim(claims: readonly Claim[], outcomes: readonly ClaimResult[][]): ClaimResult[][] {
  const once = withoutRepetition(outcomes.flat());
  return claims.map(({ id }) => once.filter(({ claim }) => claim === id));
}

function summary(claims: number, outcomes: readonly ClaimResult[]): string {
  const failures = outcomes.filter(isFailure);
  const counted = `${number(claims, "claim")}, ${number(outcomes.length, "figure")}`;
  if (outcomes.every(({ published }) => published === null))
    return `${counted}: nothing was published for these parameters, so nothing was compared.`;
  if (failures.length === 0) return `${counted}: all are as claimed.`;
  const names = [...new Set(failures.map(({ claim }) => claim))].join(", ");
  return `${counted}: ${failures.length} not as claimed, in ${names}.`;
}

const number = (count: number, noun: string) => `${count} ${plural(count, noun)}`;

function refuse(print: (text: string) => void, mistake: string): number {
  print(`${mistake}\n`);
  return 2;
}
