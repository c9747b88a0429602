/**
 * An attacker repeated a charge, and payment accepted it, because it had forgotten the first one. How old may a
 * charge be, and how long does payment remember one?
 */
import { type Options } from "lightcone/protocols/shop";

const settings: Partial<Options> = {
  tries: 20,
  timeoutMs: 100,
  remembersMs: 5_000,
  validMs: 60_000,
  looksUpAgain: true,
};
