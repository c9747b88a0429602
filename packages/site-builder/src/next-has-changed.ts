/** The error for output of Next that no longer has the form on which `file` relies. */
export const nextHasChanged = (problem: string, file: string): Error =>
  new Error(
    `${problem}. Adapt ${file} to this version of Next: see "Upgrading Next and Monaco" in apps/site/README.md.`,
  );
