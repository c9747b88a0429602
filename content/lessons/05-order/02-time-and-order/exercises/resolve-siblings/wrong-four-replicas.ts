/** A calendar can have any number of replicas. Where can your code find their names? */
function resolve(siblings: Version[], replica: string, place: string): Version {
  const vector: Record<string, number> = {};
  for (const name of ["A", "B", "C", "D"])
    vector[name] = Math.max(0, ...siblings.map((sibling) => sibling.vector[name] ?? 0));
  vector[replica] = (vector[replica] ?? 0) + 1;
  return { place, vector };
}
