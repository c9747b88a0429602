/**
 * Each general misses a letter, so both stay at home. This is not a defeat. Which letter can be lost so that only
 * one of them misses a letter?
 */
import { drop, type Fault } from "lightcone/simulation";

const caught: readonly Fault[] = [drop("A", "B", { nth: 1 }), drop("A", "B", { nth: 2 })];
