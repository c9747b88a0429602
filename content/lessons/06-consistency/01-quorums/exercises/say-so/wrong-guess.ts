/**
 * The node answers as if a majority had confirmed the value, and some clients get a wrong answer. How can the answer
 * say that it may be wrong?
 */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt => "guess";
