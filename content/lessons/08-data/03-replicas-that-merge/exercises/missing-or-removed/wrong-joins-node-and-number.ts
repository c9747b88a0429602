/** Tag 11 of the node A and tag 1 of the node A1 are different tags. Does your comparison distinguish them? */
/**
 * Whether a tag of one copy is still in the set after a merge with
 * the other copy.
 */
function survives(tag: Tag, other: TaggedSet): boolean {
  const isInBoth = other.tags.some(({ node, n }) => node + n === tag.node + tag.n);
  const isNewToOther = tag.n > (other.seen[tag.node] ?? 0);
  return isInBoth || isNewToOther;
}
