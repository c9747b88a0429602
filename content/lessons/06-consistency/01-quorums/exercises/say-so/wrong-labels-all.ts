/**
 * The client learns less than the node knows. "Perhaps written" leaves the client in doubt: may it send the write to
 * another node? In one of the two phases, no other node knows the value yet. What can the node say then?
 */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt => "label";
