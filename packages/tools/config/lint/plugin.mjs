// Our own rules for oxlint.
import { boundaries } from "./boundaries.mjs";
import { noSqueezedCode } from "./no-squeezed-code.mjs";

/** @type {import("@oxlint/plugins").Plugin} */
export default {
  meta: { name: "lightcone" },
  rules: { boundaries, "no-squeezed-code": noSqueezedCode },
};
