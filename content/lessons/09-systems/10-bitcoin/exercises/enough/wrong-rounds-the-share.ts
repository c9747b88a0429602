/** Even a slightly different share can need another number of blocks. Do you compute with the share that you were given? */
import { exact } from "lightcone/protocols/bitcoin";
const enough = (share: number): number => {
  let blocks = 0;
  while (exact(Number(share.toPrecision(3)), blocks) >= 0.001) blocks++;
  return blocks;
};
