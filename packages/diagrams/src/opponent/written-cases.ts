import type { Run } from "@lightcone/simulation";

/** The cases as the author wrote them, in the order of `casesOf`. */
export const writtenCases = ({ protocol }: Run) =>
  Object.entries(protocol.picture?.cases ?? {}).flatMap(([name, runs]) =>
    ([runs].flat() as Run[]).map((run) => ({ name, run })),
  );
