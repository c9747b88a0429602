/** Numbers of all magnitudes, from a sequence that is the same in every engine. */
export function samples(count: number): number[] {
  const view = new DataView(new ArrayBuffer(8));
  let word = 1;
  const next = () => (word = (Math.imul(word, 1664525) + 1013904223) >>> 0);
  return Array.from({ length: count }, (_, n) => {
    const fraction = next() / 4294967296 - 0.5;
    if (n % 3 === 0) return fraction * 4;
    if (n % 3 === 1) return fraction * 2000;
    view.setUint32(0, next());
    view.setUint32(4, next());
    return view.getFloat64(0);
  });
}
