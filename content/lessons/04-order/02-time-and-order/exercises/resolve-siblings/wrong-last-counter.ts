/** If the siblings have different counters for one replica, which counter includes the edits of all of them? */
function resolve(siblings: Version[], replica: string, place: string): Version {
  const vector: Record<string, number> = {};
  for (const sibling of siblings)
    for (const [name, count] of Object.entries(sibling.vector)) vector[name] = count;
  vector[replica] = (vector[replica] ?? 0) + 1;
  return { place, vector };
}
