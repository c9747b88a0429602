/**
 * You miss some pairs. Compare the two vectors count by count. Which counts have grown, and which have stayed the
 * same?
 */
import type { Vector } from "lightcone/protocols/logical-clocks";

const isEarlier = (a: Vector, b: Vector): boolean => Object.keys(a).every((node) => a[node]! < b[node]!);
