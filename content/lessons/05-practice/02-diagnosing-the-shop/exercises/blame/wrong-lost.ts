/**
 * Every message of these orders arrives, but one of the two payment machines no longer accepts them. What may
 * have changed on this machine?
 */
import { type Fallacy, type incidents } from "lightcone/protocols/shop";

const blame: Record<keyof typeof incidents, Fallacy> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "the network is reliable",
  D: "there is one administrator",
  E: "the network is homogeneous",
  F: "bandwidth is infinite",
  G: "topology doesn't change",
  H: "transport cost is zero",
};
