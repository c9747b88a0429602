/**
 * If no receipt arrives, the browser sends the order again. By then, payment has forgotten that it has already
 * charged this order. How long must payment remember it?
 */
import { type Options } from "lightcone/protocols/shop";

const settings: Partial<Options> = {
  tries: 20,
  timeoutMs: 100,
  remembersMs: 0,
  validMs: 2_000,
  looksUpAgain: true,
};
