import type { Processor } from "unified";
import { isPrice } from "./markdown-marks.ts";
import { texDelimiters, type Construct } from "./tex-delimiters.ts";

const dollar = "$".charCodeAt(0);

/** A plugin for MDX lessons and their hints, directly after remark-math. As in a note, "$5 or $10" is text and `\(n\)` a formula. */
export function formulaSyntax(this: Processor): void {
  const math = this.data().micromarkExtensions!.at(-1)!;
  const inline = math.text![dollar] as Construct;
  math.text![dollar] = {
    ...inline,
    tokenize(effects, ok, nok) {
      const start = this.now();
      const judge: typeof ok = (code) => {
        const inner = this.sliceSerialize({ start, end: this.now() }).slice(1, -1);
        const isBetweenPrices = /^\d/.test(inner) && /\d/.test(String.fromCharCode(code ?? 0));
        const beginsWithPrice = /^\d[\d.,]* [^\\^_=<>]*\p{L}{2}/u.test(inner);
        return ((isBetweenPrices || beginsWithPrice) && isPrice(inner) ? nok : ok)(code);
      };
      return inline.tokenize.call(this, effects, judge, nok);
    },
  };
  texDelimiters.call(this);
}
