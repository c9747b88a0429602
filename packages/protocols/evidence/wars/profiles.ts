/** The latency profiles by name, for the parameters of claims. */
import { Mistake } from "@lightcone/simulation";
import { type Profile, profiles } from "../../src/wars/profiles.ts";

/** The profile with this name. Throws a `Mistake` with all names if there is none. */
export function profileNamed(name: string): Profile {
  const found = Object.entries(profiles).find(([known]) => known === name);
  if (found) return found[1];
  throw new Mistake(`There is no profile "${name}": choose one of ${Object.keys(profiles).join(", ")}.`);
}
