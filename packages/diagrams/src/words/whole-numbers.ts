/** A number, whose group has the digits that decide its size: those before the point, and the first one after it. */
const number = /(\d+(?:[.,\u00a0\u202f]\d{3}(?!\d))*(?:[.,]\d)?)\d*/g;

/** Moves a cut out of a number and before it, because `10…` would misrepresent `100`. Later decimals may be cut. */
export function outsideNumbers(text: string, cut: number): number {
  const split = [...text.matchAll(number)].find(
    ({ index, 1: digits = "" }) => index < cut && cut < index + digits.length,
  );
  return split?.index ?? cut;
}
