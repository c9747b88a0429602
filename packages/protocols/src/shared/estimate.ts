/** Estimates from random samples. */
import { Mistake } from "@lightcone/simulation";

/** An estimate with its standard error; both are NaN if there were no samples. */
export type Estimate = { readonly value: number; readonly standardError: number };

/** The mean of samples that arrive one at a time (Welford, Technometrics 4(3), 1962). */
export class Mean {
  count = 0;
  private mean = 0;
  private squares = 0;

  add(value: number): void {
    const off = value - this.mean;
    this.mean += off / ++this.count;
    this.squares += off * (value - this.mean);
  }

  get estimate(): Estimate {
    const value = this.count > 0 ? this.mean : NaN;
    return { value, standardError: Math.sqrt(this.squares / (this.count - 1) / this.count) };
  }

  /** The estimate, or a `Mistake` with this advice if there are fewer than two samples. */
  estimateOr(advice: string): Estimate {
    if (this.count < 2) throw new Mistake(advice);
    return this.estimate;
  }
}
