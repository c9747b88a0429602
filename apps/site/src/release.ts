import { markOf } from "./generated.ts";
import { packageVersions } from "./package-versions.ts";

/**
 * The release that share links record: the version of the simulator, and a hash of the modules that cells can import.
 * The hash distinguishes corrections that were published without a new version.
 */
export async function release(): Promise<string> {
  const [versions, mark] = await Promise.all([packageVersions(), markOf("doors.json")]);
  return `${versions["@lightcone/simulation"]}+${mark.slice(0, 6)}`;
}
