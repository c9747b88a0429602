/**
 * No machine has moved. Every order reaches the payment machine that it was sent to, but one of the two has
 * refused orders since last night. What may have changed on this machine?
 */
import { type Fallacy, type incidents } from "lightcone/protocols/shop";

const blame: Record<keyof typeof incidents, Fallacy> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "topology doesn't change",
  D: "the network is reliable",
  E: "the network is homogeneous",
  F: "bandwidth is infinite",
  G: "there is one administrator",
  H: "transport cost is zero",
};
