/** Longer than the gap between two keys of a word. */
const pauseMs = 400;

const checkEveryMs = 50;

/** Work goes on for this long before the page gets a turn. */
const stepMs = 30;

/** Long work awaits this often. It lets the page answer keys and draw, and waits while the reader types. */
export type NextStep = () => Promise<void>;

export type Pauses = {
  /** Resolves when the reader does not type, scroll, drag or compose a character with an input method. */
  next(): Promise<void>;
  readonly nextStep: NextStep;
  readonly end: () => void;
};

const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Watches the whole page, from now on. */
export function watchForPauses(): Pauses {
  const ended = new AbortController();
  let typingUntil = 0;
  let scrollingUntil = 0;
  let stepUntil = 0;
  let isComposing = false;
  const on = (types: readonly string[], listener: () => void) => {
    for (const type of types)
      addEventListener(type, listener, { signal: ended.signal, capture: true, passive: true });
  };
  on(["keydown", "input"], () => (typingUntil = performance.now() + pauseMs));
  on(["wheel"], () => (scrollingUntil = performance.now() + pauseMs));
  on(["compositionstart"], () => (isComposing = true));
  // A field that leaves the page does not report the end of its composition.
  on(["compositionend", "focusin"], () => (isComposing = false));
  const isTyping = () => performance.now() < typingUntil;
  const isBusy = () =>
    isComposing || isTyping() || performance.now() < scrollingUntil || document.body.matches(":active");

  return {
    async next() {
      // The first wait lets the keys arrive that a long task has held up.
      do await wait(checkEveryMs);
      while (isBusy());
    },
    async nextStep() {
      // Nobody types in a hidden tab, and its timers take a second.
      if (performance.now() < stepUntil || document.hidden) return;
      await wait(0);
      while (isTyping()) await wait(checkEveryMs);
      stepUntil = performance.now() + stepMs;
    },
    end: () => ended.abort(),
  };
}
