/** The values that each option takes, for `checkedOptions`. */
import { eachValue } from "@lightcone/simulation/parts";

export const tcpOptions = {
  users: eachValue({
    opens: ["actively", "passively"],
    connections: "number",
    bytes: "number",
    closes: ["first", "last", "never"],
    reads: { bytes: "number", everyMs: "number" },
    keepAlive: { idleMs: "number", intervalMs: "number", probes: "number" },
  }),
  mss: "number",
  bufferBytes: "number",
  mslMs: "number",
} as const;
