// Give each complaint one of these names:
//   "the network is reliable"    "topology doesn't change"
//   "latency is zero"            "there is one administrator"
//   "bandwidth is infinite"      "transport cost is zero"
//   "the network is secure"      "the network is homogeneous"
const blame: Record<string, string> = {
  A: "the network is secure",
  B: "latency is zero",
  C: "there is one administrator",
  D: "the network is reliable",
  E: "the network is homogeneous",
  F: "bandwidth is infinite",
  G: "topology doesn't change",
  H: "transport cost is zero",
};
