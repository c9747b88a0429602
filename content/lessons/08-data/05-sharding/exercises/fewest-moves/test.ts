import { fails, judge, overInputs } from "lightcone/checkers/judge";

const _verdictOn = (map: string[], owners: string[], nodes: string[]) => {
  const counts = (of: readonly string[]) => nodes.map((node) => of.filter((owner) => owner === node).length);
  if (map.length !== owners.length) return fails("The number of shards has changed.", { reason: "length" });
  if (map.some((owner) => !nodes.includes(owner)))
    return fails("An owner is not in the cluster.", { reason: "left" });
  const [least, most] = [Math.min(...counts(map)), Math.max(...counts(map))];
  if (most - least > 1)
    return fails(`The nodes own between ${least} and ${most} shards.`, { reason: "uneven" });

  // The most shards stay if the fullest nodes get the largest quotas.
  const quotas = counts(map).sort((a, b) => b - a);
  const staying = counts(owners)
    .sort((a, b) => b - a)
    .reduce((sum, count, i) => sum + Math.min(count, quotas[i]!), 0);
  const needed = owners.length - staying;
  const moved = map.filter((owner, shard) => owner !== owners[shard]).length;
  return (
    moved === needed ||
    fails(`That moves ${moved} of the shards, but moving ${needed} is enough.`, { reason: "moves" })
  );
};

/** Each letter of `before` is the owner of one shard, and each letter of `names` is a node. */
function _check(before: string, names: string) {
  const map = rebalance([...before], [...names]);
  const verdict = _verdictOn(map, [...before], [...names]);
  const said = `For the owners ${before} and the nodes ${[...names].join(", ")}, you return ${map.join("")}.`;
  return verdict === true || fails(`${said} ${verdict.says}`, { reason: verdict.reason! });
}

const _all = (...cases: [string, string][]) =>
  cases.map(([before, names]) => _check(before, names)).find((result) => result !== true) ?? true;

judge({
  "in three small examples, nodes that join get their share, and nothing else moves": () =>
    _all(["AAAABBBBCCCC", "ABCD"], ["ABABABABABABABAB", "ABCD"], ["AAAAAA", "ABC"]),
  "in three small examples, the shards of nodes that leave are spread evenly, and nothing else moves": () =>
    _all(["ABCDABCDABCD", "ABD"], ["AAABBBCCC", "ACE"], ["AABBCC", "B"]),
  "a map with two shards on every node stays as it is": () => _all(["CABBCA", "ABC"]),
  "the fewest shards move in five small examples that cannot be divided equally": () =>
    _all(
      ["AABBCCC", "ABC"],
      ["AAABBBCCCC", "DABC"],
      ["ABBBBBBBCCC", "ABCD"],
      ["AAAABBCCDDD", "ABC"],
      ["CC", "ABC"],
    ),
  "the fewest shards move in clusters of many sizes": () =>
    overInputs(
      rebalance,
      (pick) => {
        const lowest = pick.integer(1, 3);
        const nodes = pick.shuffled(pick.list(1, 12, (i) => `n${lowest + i}`));
        const before = pick.integer(1, 12);
        const owners = pick.list(1, 60, () => `n${pick.integer(1, before)}`);
        return { args: [owners, nodes], check: (map) => _verdictOn(map, owners, nodes) };
      },
      { count: 100 },
    ),
  "the fewest shards move if hundreds of them have to": () =>
    overInputs(
      rebalance,
      (pick) => {
        const nodes = pick.list(2, 6, (i) => `n${i + 1}`);
        const owners = Array.from({ length: pick.integer(60, 600) }, () => "n1");
        return {
          args: [owners, nodes],
          story: `n1 owns all ${owners.length} shards, and the cluster grows to ${nodes.length} nodes.`,
          check: (map) => _verdictOn(map, owners, nodes),
        };
      },
      { count: 10 },
    ),
});
