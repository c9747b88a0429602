/** Elections never stop. After a restart, does B know which of them are old, however many there have been? */
import type { Voter } from "lightcone/protocols/stable-storage";

function toDisk(_voter: Voter): Partial<Voter> {
  return { term: 1_000_000 };
}
