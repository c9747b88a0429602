import simulation from "@lightcone/simulation/package.json" with { type: "json" };

/** The version of Lightcone, which `record` writes into every recording. All our packages have the same one. */
export const thisRelease: string = simulation.version;
