/** Longer than the gap between two keys of a word. */
const pauseMs = 400;

const checkEveryMs = 50;

export type Pauses = {
  /** Resolves when the reader does not type, scroll, drag or compose a character with an input method. */
  next(): Promise<void>;
  end(): void;
};

/** Watches the whole page, from now on. */
export function watchForPauses(): Pauses {
  const ended = new AbortController();
  let busyUntil = 0;
  let isComposing = false;
  const on = (types: readonly string[], listener: () => void) => {
    for (const type of types)
      addEventListener(type, listener, { signal: ended.signal, capture: true, passive: true });
  };
  on(["keydown", "input", "wheel"], () => (busyUntil = performance.now() + pauseMs));
  on(["compositionstart"], () => (isComposing = true));
  // A field that leaves the page does not report the end of its composition.
  on(["compositionend", "focusin"], () => (isComposing = false));
  const isBusy = () => isComposing || performance.now() < busyUntil || document.body.matches(":active");

  return {
    async next() {
      // The first wait lets the keys arrive that a long task has held up.
      do await new Promise((resolve) => setTimeout(resolve, checkEveryMs));
      while (isBusy());
    },
    end: () => ended.abort(),
  };
}
