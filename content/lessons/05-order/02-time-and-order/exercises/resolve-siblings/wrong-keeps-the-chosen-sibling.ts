/** The user often chooses the place of one sibling. That choice must replace the other siblings too. */
import { merged, type Vector } from "lightcone/protocols/logical-clocks";

function resolve(siblings: Version[], replica: string, place: string): Version {
  const same = siblings.find((sibling) => sibling.place === place);
  if (same) return same;
  let seen: Vector = {};
  for (const sibling of siblings) seen = merged(seen, sibling.vector);
  const count = seen[replica] ?? 0;
  const vector = { ...seen, [replica]: count + 1 };
  return { place, vector };
}
