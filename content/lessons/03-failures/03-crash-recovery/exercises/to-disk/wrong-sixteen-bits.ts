/** Elections never stop. Which term does the node find on its disk after very many of them? */
import type { Voter } from "lightcone/protocols/stable-storage";

function toDisk({ term, votedFor }: Voter): Partial<Voter> {
  return { term: term % 65_536, votedFor };
}
