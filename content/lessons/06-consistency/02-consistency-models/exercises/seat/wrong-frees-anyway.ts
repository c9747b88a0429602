/** Ben tries to cancel Ann's reservation, and is told `false`. Who has the seat afterward in your specification? */
import type { Specification } from "lightcone/checkers";

type Booking = { readonly f: "reserve" | "cancel"; readonly who: string };

const seat: Specification<string | null, Booking> = {
  initial: null,
  step(holder, { f, who }) {
    if (f === "reserve")
      return holder === null ? { state: who, result: true } : { state: holder, result: false };
    return { state: null, result: holder === who };
  },
};
