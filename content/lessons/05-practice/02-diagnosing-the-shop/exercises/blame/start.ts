// Give each complaint one of these names:
//   "the network is reliable"    "topology doesn't change"
//   "latency is zero"            "there is one administrator"
//   "bandwidth is infinite"      "transport cost is zero"
//   "the network is secure"      "the network is homogeneous"
const blame: Record<string, string> = {
  A: "the network is reliable",
  B: "the network is reliable",
  C: "the network is reliable",
  D: "the network is reliable",
  E: "the network is reliable",
  F: "the network is reliable",
  G: "the network is reliable",
  H: "the network is reliable",
};
