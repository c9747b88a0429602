// Our own rules for oxlint. They are JavaScript, because Node 20 cannot load TypeScript.
import { boundaries } from "./boundaries.mjs";
import { noSqueezedCode } from "./no-squeezed-code.mjs";

/** @type {import("@oxlint/plugins").Plugin} */
export default {
  meta: { name: "lightcone" },
  rules: { boundaries, "no-squeezed-code": noSqueezedCode },
};
