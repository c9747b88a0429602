/** Ann and Anna are different people. Does your specification compare whole names? */
import type { Specification } from "lightcone/checkers";

type Booking = {
  readonly f: "reserve" | "cancel";
  readonly who: string;
};

const seat: Specification<string | null, Booking> = {
  initial: null,
  step(holder, { f, who }) {
    if (f === "reserve" && holder === null) {
      return { state: who, result: true };
    }
    if (f === "cancel" && holder?.startsWith(who)) {
      return { state: null, result: true };
    }
    return { state: holder, result: false };
  },
};
