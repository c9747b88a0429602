import { type Fallacy, type incidents } from "lightcone/protocols/shop";

type _Name = Fallacy | (string & {}); // the editor suggests the names

const blame: Record<keyof typeof incidents, _Name> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "there is one administrator",
  D: "the network is reliable",
  E: "the network is homogeneous",
  F: "bandwidth is infinite",
  G: "topology doesn't change",
  H: "transport cost is zero",
};
