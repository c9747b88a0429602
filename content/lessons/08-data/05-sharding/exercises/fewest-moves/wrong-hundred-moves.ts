/** How many shards may have to move if a large cluster grows? Let the balance decide when to stop. */
function rebalance(owners: readonly string[], nodes: readonly string[]): string[] {
  const map = [...owners];
  function count(node: string) {
    return map.filter((owner) => owner === node).length;
  }
  function emptiestFirst() {
    return nodes.toSorted((a, b) => count(a) - count(b));
  }

  for (const [shard, owner] of owners.entries()) {
    if (!nodes.includes(owner)) map[shard] = emptiestFirst()[0]!;
  }

  for (let moves = 0; moves < 100; moves++) {
    const sorted = emptiestFirst();
    const emptiest = sorted[0]!;
    const fullest = sorted.at(-1)!;
    if (count(fullest) - count(emptiest) <= 1) return map;
    map[map.indexOf(fullest)] = emptiest;
  }
  return map;
}

rebalance([..."AAAABBBBCCCC"], [..."ABCD"]).join(" ");
