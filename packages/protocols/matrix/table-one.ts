/**
 * Table I of Dwork, Lynch & Stockmeyer (JACM 35(2), 1988, p. 291): the smallest number of nodes with which a
 * deterministic protocol reaches consensus although t of them fail. These are the published bounds, for comparison with
 * the matrix.
 */
import type { Failures, Setting, Size, Timing } from "./settings.ts";

/** The smallest number of nodes if t may fail. `infinity`: no number is enough. Two numbers: the bound is between them. */
export type Bound = "t" | "2t + 1" | "3t + 1" | "2t to 2t + 1" | "infinity";

export const tableOne: Readonly<Record<Failures, Readonly<Record<Timing, Bound>>>> = {
  crash: {
    synchronous: "t",
    asynchronous: "infinity",
    "late messages": "2t + 1",
    "late messages, slow nodes": "2t + 1",
    "slow nodes": "t",
  },
  omission: {
    synchronous: "t",
    asynchronous: "infinity",
    "late messages": "2t + 1",
    "late messages, slow nodes": "2t + 1",
    "slow nodes": "2t to 2t + 1",
  },
  "signed lies": {
    synchronous: "t",
    asynchronous: "infinity",
    "late messages": "3t + 1",
    "late messages, slow nodes": "3t + 1",
    "slow nodes": "2t + 1",
  },
  lies: {
    synchronous: "3t + 1",
    asynchronous: "infinity",
    "late messages": "3t + 1",
    "late messages, slow nodes": "3t + 1",
    "slow nodes": "3t + 1",
  },
};

/**
 * The smallest number of nodes that can agree in a setting, if t of them may fail.
 *
 * @example
 * boundOf({ timing: "late messages", failures: "lies" });
 */
export const boundOf = ({ timing, failures }: Setting): Bound => tableOne[failures][timing];

/**
 * The sizes for a setting: at its bound, and with one node fewer. If any number of nodes may fail, there is no smaller
 * size: then two of two nodes fail, which leaves no correct node to disagree, and also two of four. If no number of
 * nodes is enough for liveness, the sizes are those that matter for safety.
 */
export function sizesOf(setting: Setting): readonly Size[] {
  const trios = [3, 2].map((nodes) => ({ nodes, faulty: 1 }));
  const quartets = [4, 3].map((nodes) => ({ nodes, faulty: 1 }));
  switch (boundOf(setting)) {
    case "t":
      return [4, 2].map((nodes) => ({ nodes, faulty: 2 }));
    case "2t + 1":
    case "2t to 2t + 1":
      return trios;
    case "3t + 1":
      return quartets;
    case "infinity":
      return setting.failures === "crash" || setting.failures === "omission" ? trios : quartets;
  }
}
