import manifest from "../package.json" with { type: "json" };
import { markOf } from "./generated.ts";

/** The field `packages` of receipts. All our packages have the same version, which recordings name too. */
export const packages = { lightcone: manifest.version };

/**
 * The release that share links record: the version, and a hash of the modules that cells can import.
 * The hash distinguishes corrections that were published without a new version.
 */
export async function release(): Promise<string> {
  const mark = await markOf("doors.json");
  return `${manifest.version}+${mark.slice(0, 6)}`;
}
