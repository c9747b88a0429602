/**
 * A letter arrives unless you catch both of its messengers. Each general's messengers are counted separately, from 1.
 * Which two carry the same letter?
 */
import { drop, type Fault } from "lightcone/simulation";

const caught: readonly Fault[] = [drop("B", "A", { nth: 3 })];
