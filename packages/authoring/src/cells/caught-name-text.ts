import type { CaughtName } from "@lightcone/cells/runtime";

const lacks = { undefined: "does not exist here", notFunction: "is not a function here" } as const;

export const caughtNameText = ({ kind, name }: Pick<CaughtName, "kind" | "name">): string =>
  `\`${name}\` ${lacks[kind]}. This error was caught, so it is easy to miss.`;
