/** Runs in the page, and times a wait with the page's own clock. The names of classes are those of all compared commits. */

const editable = ".lc-editor :is([role=textbox], textarea:not([readonly]))";

/** Resolves with the time at which the first frame that fulfills the condition has been painted. */
function painted(isShown: () => boolean): Promise<number> {
  return new Promise((resolve) => {
    const look = () => {
      if (!isShown()) return void requestAnimationFrame(look);
      const { port1, port2 } = new MessageChannel(); // a message arrives after the frame's layout and paint
      port1.onmessage = () => resolve(performance.now());
      port2.postMessage(null);
    };
    requestAnimationFrame(look);
  });
}

/** Resolves with the time at which the browser got the next key, click or touch, even if the page was busy then. */
const nextAction = () =>
  new Promise<number>((resolve) => {
    for (const type of ["pointerdown", "keydown"])
      addEventListener(type, ({ timeStamp }) => resolve(timeStamp), { capture: true, once: true });
  });

const nextMutation = (more?: MutationObserverInit) =>
  new Promise<void>((resolve) =>
    new MutationObserver((_, observer) => {
      observer.disconnect();
      resolve();
    }).observe(document.body, { subtree: true, childList: true, characterData: true, ...more }),
  );

const drawingsIn = (part: Element) =>
  [...part.querySelectorAll("svg")].map(({ innerHTML }) => innerHTML).join();

const isComplete = (output: Element) =>
  output.matches("[data-old=false][data-waiting=false]") &&
  output.querySelector(".lc-still:empty, .lc-scene-still:empty, .lc-failure") === null;

function typedText(): string {
  const focused = document.activeElement;
  const lines = focused?.closest(".monaco-editor")?.querySelector(".view-lines");
  if (lines) return lines.textContent;
  if (focused instanceof HTMLTextAreaElement) return focused.value; // the light editor of an earlier commit
  return focused?.closest(".lc-light-input")?.textContent ?? "";
}

let waitMs: Promise<number>;

function time(isShown: () => boolean, start = nextAction()): void {
  waitMs = start.then(async (startMs) => (await painted(isShown)) - startMs);
}

/** A function that begins with `expect` is called before the reader's action, and `waitMs` after it. */
export const stopwatch = {
  /** The output of this cell changes, is up to date, and lacks no picture. */
  expectOutput(cell: Element) {
    const output = cell.querySelector(".lc-output")!;
    // An input shows its new value at once.
    const inputs = () => output.querySelector(".lc-controls")?.textContent ?? "";
    const look = () => output.textContent.replace(inputs(), "") + drawingsIn(output);
    const before = look();
    time(() => isComplete(output) && look() !== before);
  },
  /** An edited cell shows its new output. It may look the same, because a game opens at its first step. */
  expectRun(cell: Element) {
    const status = () => cell.querySelector<HTMLElement>(".lc-status")!.dataset["status"];
    if (status() !== "edited") throw new Error("The edit has not reached the cell.");
    time(
      () => status() === "failed" || (status() === "done" && isComplete(cell.querySelector(".lc-output")!)),
    );
    waitMs = waitMs.then((ms) => {
      if (status() === "failed")
        throw new Error(`The edit fails. ${cell.querySelector(".lc-failure")?.textContent}`);
      return ms;
    });
  },
  /** The scene shows a changed run, which it offers to reset. */
  expectChangedRun(scene: Element) {
    const before = drawingsIn(scene);
    time(
      () => scene.querySelector("[aria-busy=false] [data-do=reset]") !== null && drawingsIn(scene) !== before,
    );
  },
  /** An exercise gets its first verdict. If it passes, the scene in this cell is up to date too, and lacks no picture. */
  expectVerdict(exercise: Element, scene: string) {
    const isShown = () => {
      if (!exercise.querySelector(".lc-verdict-box > [role=status]")?.textContent) return false;
      if (exercise.querySelector(".lc-verdict-line.lc-passed") === null) return true;
      return isComplete(document.querySelector(`[data-output-of="${scene}"]`)!);
    };
    waitMs = nextAction().then(async (startMs) => {
      while (!isShown()) await nextMutation({ attributeFilter: ["data-old", "data-waiting"] });
      return (await painted(() => true)) - startMs;
    });
  },
  /** An element gets a new text. A long wait would cost much CPU time if it were looked at in every frame. */
  expectText(selector: string) {
    const text = () => document.querySelector(selector)?.textContent ?? "";
    const before = text();
    waitMs = nextAction().then(async (startMs) => {
      while (["", before].includes(text())) await nextMutation();
      return (await painted(() => true)) - startMs;
    });
  },
  /** The editor that has the focus shows this character. */
  expectTyped(character: string, since: "action" | "navigation") {
    time(() => typedText().includes(character), since === "action" ? nextAction() : Promise.resolve(0));
  },
  isInEditor: () => document.activeElement?.matches(editable) === true,
  isInMonaco: () =>
    document.querySelector("[data-ready=true] .monaco-editor:focus-within .view-line") !== null,
  /** Returns whether a lab's editor has taken the focus. On a phone, it is behind a tab. */
  focusEditor() {
    document.querySelector<HTMLElement>("[role=tab][aria-controls$=code][aria-selected=false]")?.click();
    document.querySelector<HTMLElement>(editable)?.focus();
    return stopwatch.isInEditor();
  },
  waitMs: () => waitMs,
};
