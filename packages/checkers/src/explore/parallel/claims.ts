import { Found } from "../search/found.ts";
import { grown } from "../table/interner.ts";

/** What one of several workers has found. It also lists the identities of its new states: its claims. */
export class Claiming extends Found {
  private words = new Int32Array(1_024);
  private length = 0;

  override meets(low: number, high: number): boolean {
    this.generated++;
    if (!this.visited.add(low, high)) return false;
    if (this.length === this.words.length) this.words = grown(this.words);
    this.words[this.length++] = low;
    this.words[this.length++] = high;
    return true;
  }

  /** The number of claims that have not been taken. */
  get claimed(): number {
    return this.length / 2;
  }

  /** The claims since the last call, two words each. The next new state overwrites them. */
  takeClaims(): Int32Array {
    const claims = this.words.subarray(0, this.length);
    this.length = 0;
    return claims;
  }
}
