import { type Fallacy, type incidents } from "lightcone/protocols/shop";

type _Name = Fallacy | (string & {}); // the editor suggests the names

const blame: Record<keyof typeof incidents, _Name> = {
  A: "the network is reliable",
  B: "the network is reliable",
  C: "the network is reliable",
  D: "the network is reliable",
  E: "the network is reliable",
  F: "the network is reliable",
  G: "the network is reliable",
  H: "the network is reliable",
};
