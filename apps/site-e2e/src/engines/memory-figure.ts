/** The text of an output without the memory of an exploration. It is not a result, so `record` does not keep it current. */
export const withoutMemoryFigure = (text: string): string =>
  text.replace(/[\d.,]+\s[kMG]B(?=\s*in use when the search ended)/g, "");
