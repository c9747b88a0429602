import { pathToFileURL } from "node:url";
import { builtFile } from "../src/built/built.ts";

type Main = (args: readonly string[], context?: object) => Promise<number>;

/** The entry point `lightcone/authoring` as users run it. It includes the command, whose sources are in a later layer. */
const { lightcone } = (await import(/* @vite-ignore */ pathToFileURL(builtFile("authoring")).href)) as {
  readonly lightcone: Main;
};

/** Unless a test gives it a cache, the command computes everything. */
const main: Main = (args, context) => lightcone(args, { cache: null, ...context });

export const built = { lightcone, main };
