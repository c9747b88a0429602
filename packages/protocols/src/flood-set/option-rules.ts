/** The values that each option takes, for `checkedOptions`. */

export const floodSetOptions = { inputs: "list", f: "number", rounds: "number", roundMs: "number" } as const;
