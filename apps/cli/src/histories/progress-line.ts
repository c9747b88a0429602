import { printable } from "@lightcone/histories/examine";

/** The standard error, or a stand-in for it. */
export type ErrorStream = {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
};

/** Shows what a long run is doing. */
export type ProgressLine = {
  set(status: string): void;
  /** Erases the line, so that other output can follow. */
  clear(): void;
  end(): void;
};

const tickMs = 250;

/**
 * A terminal gets one line that is rewritten, after the first second. A log gets a line after 3, 6, 12, 24 and 48
 * seconds, and then one each minute.
 */
export function progressLine(stream: ErrorStream): ProgressLine {
  const begun = Date.now();
  let status = "";
  let isShown = false;
  let nextSeconds = stream.isTTY ? 1 : 3;
  const timer = setInterval(() => {
    const seconds = Math.floor((Date.now() - begun) / 1000);
    if (seconds < nextSeconds) return;
    const line = `[${seconds} s] ${printable(status)}`;
    if (stream.isTTY) {
      stream.write(`\r${line.slice(0, (stream.columns || 80) - 1)}\u001b[K`);
      isShown = true;
    } else {
      stream.write(`${line}\n`);
      nextSeconds = seconds + Math.min(seconds, 60);
    }
  }, tickMs);
  const clear = () => {
    if (isShown) stream.write("\r\u001b[K");
    isShown = false;
  };
  return {
    set: (text) => void (status = text),
    clear,
    end: () => {
      clearInterval(timer);
      return clear();
    },
  };
}
