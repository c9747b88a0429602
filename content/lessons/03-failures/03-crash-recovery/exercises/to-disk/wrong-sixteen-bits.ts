/** @like wrong-never-votes-again */
import type { Voter } from "lightcone/protocols/stable-storage";

function toDisk({ term, votedFor }: Voter): Partial<Voter> {
  return { term: term % 65_536, votedFor };
}
