import { statSync } from "node:fs";

/** Watches a growing set of files, which need not exist yet. */
export type WatchedFiles = {
  add(path: string): void;
  /** Resolves with the path of the next file that changes. */
  next(): Promise<string>;
  end(): void;
};

/**
 * Polling follows the name, so it also works if an editor replaces the file, and on network drives. Node's `watchFile` takes
 * its first look asynchronously, and misses a change before that.
 */
export function watchFiles(): WatchedFiles {
  const stamps = new Map<string, string | null>();
  let onChange = (_path: string) => {};
  const timer = setInterval(() => {
    for (const [path, before] of stamps) {
      const now = stampOf(path);
      stamps.set(path, now);
      if (now !== before) onChange(path);
    }
  }, 200);
  return {
    add(path) {
      if (!stamps.has(path)) stamps.set(path, stampOf(path));
    },
    next: () => new Promise((resolve) => (onChange = resolve)),
    end: () => clearInterval(timer),
  };
}

/** A text that changes with the file; null if the file is missing or out of reach. */
function stampOf(path: string): string | null {
  try {
    const { ino, size, mtimeMs, ctimeMs } = statSync(path);
    return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    return null;
  }
}
