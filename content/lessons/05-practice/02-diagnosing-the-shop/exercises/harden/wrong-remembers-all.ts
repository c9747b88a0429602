/**
 * Payment remembers orders for longer than allowed. Which other setting makes it refuse a charge that is repeated
 * much later?
 */
import { type Options } from "lightcone/protocols/shop";

const settings: Partial<Options> = {
  tries: 20,
  timeoutMs: 100,
  remembersMs: 60_000,
  validMs: 2_000,
  looksUpAgain: true,
};
