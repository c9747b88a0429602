import { listed } from "@lightcone/base";

/** The result of `check` or `record` for one course. */
export type RunSummary = {
  /** 0, or 1 if there are mistakes, or 2 if there is no such lesson. Missing recordings do not count yet. */
  readonly status: number;
  /** The lessons, labs and claims that lack a recording. The scene of a lab is optional, so it is not an error. */
  readonly unrecorded: readonly { readonly subject: string; readonly isError: boolean }[];
  /** Whether the last verdict found no mistake, so that the end of the output looks like a pass. */
  readonly endsWell?: boolean | undefined;
  /** Whether no lesson, lab or claim got a verdict. */
  readonly isEmpty?: boolean;
};

const maxNames = 5;

/**
 * Ends a check, and returns its exit status. Missing recordings appear only if nothing else is wrong, because `record` would fail
 * until then. `scope` has the options with which `record` covers what was checked.
 */
export function concludeCheck(
  { status, unrecorded, endsWell, isEmpty }: RunSummary,
  scope: readonly string[],
  print: (text: string) => void,
): number {
  if (status === 0 && isEmpty) {
    print("? Nothing was checked. Add a lesson, a lab or a claim, or name a draft with --lesson.\n");
    return 2;
  }
  if (status === 1 && endsWell) print("✗ The check has failed. Correct the problems above.\n");
  if (status !== 0 || unrecorded.length === 0) return status;
  const names = [...new Set(unrecorded.map(({ subject }) => subject))];
  const shown =
    names.length > maxNames ? [...names.slice(0, maxNames), `${names.length - maxNames} more`] : names;
  const fails = unrecorded.some(({ isError }) => isError);
  const command = ["npx --no lightcone record", ...scope].join(" ");
  print(
    `${fails ? "✗ Recordings" : "warning: recordings"} are missing for ${listed(shown)}. Run \`${command}\`.\n`,
  );
  return fails ? 1 : 0;
}
