/**
 * The link is fast, so it transmits a photo quickly. But the browser requests each photo only after the previous
 * one has arrived. Would a faster link make this page load sooner?
 */
import { type Fallacy, type incidents } from "lightcone/protocols/shop";

const blame: Record<keyof typeof incidents, Fallacy> = {
  A: "the network is secure",
  B: "bandwidth is infinite",
  C: "there is one administrator",
  D: "the network is reliable",
  E: "the network is homogeneous",
  F: "latency is zero",
  G: "topology doesn't change",
  H: "transport cost is zero",
};
