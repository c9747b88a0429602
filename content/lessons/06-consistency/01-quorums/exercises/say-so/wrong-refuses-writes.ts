/**
 * Your node says that the write did not happen, and a client may still read its value later. In which phase is the
 * value already on its way to other nodes?
 */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt => (f === "write" ? "refuse" : "label");
