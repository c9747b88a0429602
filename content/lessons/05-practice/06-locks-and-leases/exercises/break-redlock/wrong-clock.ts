/**
 * That breaks the lock, but the task allows only lost messages, crashes and restarts. How else can a
 * server lose a key early?
 */
import { drop, type Fault, skew } from "lightcone/simulation";

const mishaps: Fault[] = [
  drop("c1", "C", { nth: 1 }),
  skew("B", { atMs: 50, byMs: 1_000, outsideModel: true }),
];
