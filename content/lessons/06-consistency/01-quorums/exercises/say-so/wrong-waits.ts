/**
 * A client at the node that was cut off waits until the partition is over. What can the node truthfully say after 100
 * ms?
 */
import type { InDoubt, Pending } from "lightcone/protocols/abd";

const rule = ({ f, phase }: Pending): InDoubt => "wait";
