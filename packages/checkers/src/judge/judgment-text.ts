import type { Verdict } from "@lightcone/histories";
import type { Execution } from "@lightcone/simulation";
import { describePrints } from "@lightcone/simulation/parts";
import { callStoryOf } from "../causes/call-story.ts";
import { causesOf } from "../causes/causes.ts";
import type { Finding, Judgment } from "./judgment.ts";

/**
 * A judgment as text for a terminal: each check with what it has tested, and a failure with its seed, causes and prints.
 *
 * @example
 * judgmentText(judge({ "two halves overlap": () => "They have no node in common." }));
 */
export const judgmentText = ({ findings }: Pick<Judgment, "findings">): string =>
  findings.flatMap(linesOf).join("\n");

function linesOf(finding: Finding): string[] {
  const { check, passes, skipped, untested, tested, says, seed, shows, account, prints } = finding;
  if (skipped) return [`- ${check} (not run)`];
  const remarks = [says, tested?.says].flatMap((text) => text ?? []);
  if (untested) return [`? ${check} (untested)`, ...indented(remarks.flatMap((text) => text.split("\n")))];
  if (passes) return [`✓ ${check}`, ...indented(remarks.length > 0 ? remarks.join(" ").split("\n") : [])];
  const event = account?.checked && !account.execution ? account.event : shows?.event;
  const story =
    account?.story ??
    (shows?.type === "execution" ? storyIn(shows.data as Execution, event, account?.checked?.verdict) : []);
  const details = [
    ...(account?.checked ? [account.headline] : []),
    ...(says?.split("\n") ?? []),
    ...(account?.advice && !says?.replaceAll("\n", " ").includes(account.advice) ? [account.advice] : []),
    ...(account?.isRule && account.clues ? [account.clues] : []),
    ...section("Events that led to it:", story),
    ...section("Prints:", prints ? describePrints(prints).split("\n") : []),
  ];
  return [`✗ ${check}${seed === undefined ? "" : ` (seed ${seed})`}`, ...indented(details)];
}

function storyIn(execution: Execution, event: number | undefined, verdict?: Verdict): string[] {
  const failing = event === undefined ? execution.violations[0]?.event : event - (execution.skipped ?? 0);
  if (failing === undefined) return [];
  const causes = causesOf(execution, failing, verdict);
  return callStoryOf(execution, failing, causes) ?? causes.map(({ text }) => text);
}

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...indented(lines)] : [];
