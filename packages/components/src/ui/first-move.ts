const uses = ["pointermove", "pointerdown", "touchstart", "keydown", "focusin"] as const;
let moved: Promise<void> | null = null;

/** Resolves when the reader first uses the page: moves the pointer, presses a key or touches it. */
export function firstMove(): Promise<void> {
  moved ??= new Promise((resolve) => {
    // The reader may have reached a picture before this code arrived.
    if (document.querySelector("figure:hover, figure:focus-within")) return resolve();
    const seen = new AbortController();
    const onSign = () => {
      seen.abort();
      resolve();
    };
    for (const sign of uses) addEventListener(sign, onSign, { signal: seen.signal, passive: true });
  });
  return moved;
}
