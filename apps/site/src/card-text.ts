/** The letters and common signs of Geist, the only font of the cards' renderer: Latin, Vietnamese and Cyrillic. */
const drawable =
  /^[ -~\u00a0-\u00ac\u00ae-\u0113\u0116-\u012b\u012e-\u0137\u0139-\u013e\u0141-\u0148\u014a-\u014d\u0150-\u017eƠơƯưȘ-ț\u0400-\u045fҐґẠ-ỹ–—‘’‚“”„•…‹›€←→−∞≈≠≤≥]*$/u;

/** The text, or null if the renderer would ask another site for a font or an emoji to draw it. */
export function cardText(text: string): string | null {
  const composed = text.normalize().replace(/\s/g, " ");
  return drawable.test(composed) ? composed : null;
}
