import { pathToFileURL } from "node:url";
import { builtFile } from "../src/built/built.ts";

type Main = (args: readonly string[], context?: object) => Promise<number>;

/** The command as users run it. Its sources are in a later layer. */
const { main: lightcone } = (await import(/* @vite-ignore */ pathToFileURL(builtFile("main")).href)) as {
  readonly main: Main;
};

/** Unless a test gives it a cache, the command computes everything. */
const main: Main = (args, context) => lightcone(args, { cache: null, ...context });

export const built = { lightcone, main };
