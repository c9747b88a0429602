const numberWithExponent = /\d[\d.]*…?(e[+-]\d+)/g;

/**
 * The first `length` code units of a text, and an ellipsis. A number never loses its exponent, because `2.9…` would
 * misrepresent `2.9e+22`: it becomes `2.9…e+22`, with fewer digits, or is left out.
 */
export function cutText(text: string, length: number): string {
  // No number is longer than 24 characters.
  const from = Math.max(0, length - 24);
  for (const match of text.slice(from, length + 24).matchAll(numberWithExponent)) {
    const [number, exponent = ""] = match;
    const start = from + match.index;
    if (length <= start || length >= start + number.length) continue;
    const end = length - exponent.length;
    return end > start ? `${text.slice(0, end)}…${exponent}` : `${text.slice(0, start)}…`;
  }
  return `${text.slice(0, length)}…`;
}
