/**
 * You have enough nodes, but the quorum is too small: two quorums may have only liars in common. You can wait for more
 * answers. For how many?
 */
const plan = (crashes: number, liars: number) => {
  const nodes = 2 * crashes + 3 * liars + 1;
  return { nodes, quorum: Math.floor(nodes / 2) + 1 };
};
