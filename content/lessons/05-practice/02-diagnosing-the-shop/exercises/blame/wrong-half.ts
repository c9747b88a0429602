/**
 * The payment machine that refuses these orders understands them well. But it has been told to accept a different
 * key. Which assumption does this contradict?
 */
import { type Fallacy, type incidents } from "lightcone/protocols/shop";

const blame: Record<keyof typeof incidents, Fallacy> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "the network is homogeneous",
  D: "the network is reliable",
  E: "there is one administrator",
  F: "bandwidth is infinite",
  G: "topology doesn't change",
  H: "transport cost is zero",
};
