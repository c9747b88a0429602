/** The cases for caches and collaborative text. Their scripts name nodes, so they have no symmetry. */
import * as cache from "../../src/look-aside/index.ts";
import * as text from "../../src/rga/index.ts";
import { mutants as cacheMutants } from "../look-aside/mutants.ts";
import { mutants as textMutants } from "../rga/mutants.ts";
import { anyOrder, type Cases } from "./case.ts";

const requests = {
  script: [
    { at: "A", atMs: 0 },
    { at: "B", atMs: 0, write: 12 },
  ],
};
const edits = {
  text: "x",
  script: [
    { at: "A", atMs: 0, position: 1, insert: "a" },
    { at: "A", atMs: 1, position: 2, insert: "b" },
    { at: "B", atMs: 0, position: 0, remove: 1 },
  ],
};

export const copies: Readonly<Record<string, Cases>> = {
  "look-aside": (size) => ({
    "a read and a write": {
      protocol: cache.lookAside(requests),
      options: anyOrder(["cache", "db", "A", "B"], 3 + size),
      mutants: cacheMutants(requests),
    },
  }),
  rga: (size) => ({
    "three edits": {
      protocol: text.rga(edits),
      options: anyOrder(2 + size, 3),
      mutants: textMutants(edits),
    },
  }),
};
