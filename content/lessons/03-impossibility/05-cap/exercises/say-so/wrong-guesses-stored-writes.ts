/** @like wrong-guess */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt =>
  f === "write" && phase === "query" ? "refuse" : f === "write" ? "guess" : "label";
