/**
 * Every letter still arrives, because at least one of its two messengers comes through. The messengers of each
 * general are counted separately, from 1. Which of them carry the same letter?
 */
import { drop, type Fault } from "lightcone/simulation";

const caught: readonly Fault[] = [drop("B", "A", { nth: 3 })];
