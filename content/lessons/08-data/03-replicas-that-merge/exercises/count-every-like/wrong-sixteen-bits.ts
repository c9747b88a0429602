/** @like wrong-packs-two-counts */
const likeCounter: LikeCounter<number> = {
  empty: 0,
  like: (mine, self) => mine + (self === "A" ? 1 : 65_536),
  merge: (mine, received) =>
    Math.max(mine % 65_536, received % 65_536) + 65_536 * Math.floor(Math.max(mine, received) / 65_536),
  count: (mine) => (mine % 65_536) + Math.floor(mine / 65_536),
};
