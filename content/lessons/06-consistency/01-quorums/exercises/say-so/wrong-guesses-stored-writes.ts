/**
 * Your node says "saved" although no majority has the value, so a later read on the other side may miss it. How can
 * the answer say that the write may or may not take effect?
 */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt =>
  f === "write" && phase === "query" ? "refuse" : f === "write" ? "guess" : "label";
