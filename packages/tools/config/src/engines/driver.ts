/** What a test can do with a browser, in the same words for every engine. */

export const engines = ["chromium", "firefox", "webkit"] as const;
export type Engine = (typeof engines)[number];

export type Key =
  | "Alt"
  | "ArrowDown"
  | "ArrowLeft"
  | "ArrowRight"
  | "ArrowUp"
  | "Backspace"
  | "Control"
  | "End"
  | "Enter"
  | "Escape"
  | "Home"
  | "Meta"
  | "Shift"
  | "Tab";

/** A position in the viewport, in CSS pixels. */
export type Point = { readonly x: number; readonly y: number };

/**
 * One tab of a browser with a new profile. Pointer and keys are real input, not events made by a script. The browser
 * prefers reduced motion, because the processor would paint every frame of an animation.
 */
export type Driver = {
  readonly engine: Engine;
  /** Opens an address, and waits until the page has loaded. */
  open(url: string): Promise<void>;
  reload(): Promise<void>;
  /**
   * Calls a function in every page that opens from now on, and returns a function that ends this. The call comes before
   * the page's scripts, except in WebKit, where it comes when `open` or `reload` has loaded the page.
   */
  addInitScript(run: () => void): Promise<() => Promise<void>>;
  /** Calls a function in the page. It sees only its arguments, and both they and its result must be JSON. */
  evaluate<Values extends unknown[], Result>(
    run: (...values: Values) => Result | Promise<Result>,
    ...values: Values
  ): Promise<Result>;
  moveTo(point: Point): Promise<void>;
  clickAt(point: Point): Promise<void>;
  type(text: string): Promise<void>;
  /** Holds keys down in this order, and releases them: `press("Control", "a")`. */
  press(...keys: readonly (Key | (string & {}))[]): Promise<void>;
  /** The uncaught errors and the errors in the console since the last call. WebKit reports those after a page has loaded. */
  takeErrors(): Promise<string[]>;
  /** Ends the browser and every process that was started for it. */
  close(): Promise<void>;
};

export const viewport = { width: 1280, height: 900 } as const;

/** This limit only ends a browser that hangs. A busy machine may take minutes for a step. */
export const hangMs = 600_000;

/** The text of an expression that calls a function and gives its result as JSON, so that all engines return the same. */
export const callOf = (run: (...values: never) => unknown, values: readonly unknown[]): string =>
  `(async () => JSON.stringify({ value: await (${run.toString()})(...${JSON.stringify(values)}) }))()`;

export const resultOf = <Result>(json: unknown): Result =>
  (JSON.parse(String(json)) as { value: Result }).value;
