/**
 * The photos arrive late, and the complaint is not about their price. All photos share one link. What does each of
 * them wait for?
 */
import { type Fallacy, type incidents } from "lightcone/protocols/shop";

const blame: Record<keyof typeof incidents, Fallacy> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "there is one administrator",
  D: "the network is reliable",
  E: "the network is homogeneous",
  F: "transport cost is zero",
  G: "topology doesn't change",
  H: "bandwidth is infinite",
};
