/** Results that must be the same in every engine. They are computed in Node and in a browser. */
import * as arithmetic from "@lightcone/simulation/arithmetic";
import { hostiles } from "./hostile.ts";
import { knownResults } from "./known-results.ts";
import { samples } from "./samples.ts";
import { reportOf } from "./toy-library.ts";

const view = new DataView(new ArrayBuffer(8));

/** A hash of the bits of all results of a function for the samples (FNV-1a). */
function fingerprint(compute: (...numbers: number[]) => number): number {
  const values = samples(2000);
  let hash = 0x811c9dc5;
  values.forEach((value, n) => {
    const result = compute(value, values[(n * 7 + 3) % values.length]!);
    view.setFloat64(0, Number.isNaN(result) ? 0 : result);
    for (let byte = 0; byte < 8; byte += 1) hash = Math.imul(hash ^ view.getUint8(byte), 0x01000193);
  });
  return hash >>> 0;
}

export default {
  ...knownResults,
  hostile: Object.fromEntries(hostiles.map(({ name, cells }) => [name, reportOf(...cells)])),
  arithmetic: Object.fromEntries(
    Object.entries(arithmetic).map(([name, compute]) => [name, fingerprint(compute)]),
  ),
  chance: reportOf("[Math.random(), Math.random(), Math.random()]"),
};
