import { drop, type Fault } from "lightcone/simulation";

// Both messengers with the last letter. B has sent it and attacks, but A never receives it.
const caught: readonly Fault[] = [drop("B", "A", { nth: 3 }), drop("B", "A", { nth: 4 })];
