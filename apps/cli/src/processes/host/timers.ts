type Name = readonly string[];

/** Timers with names. Setting a timer again replaces it. */
export type Timers = {
  set(name: Name, delayMs: number, fire: () => void): void;
  cancel(name: Name): void;
  cancelAll(): void;
};

/** Node would fire a longer timer at once. */
const longestMs = 2 ** 31 - 1;

/** `run` calls the function of a timer that is due. */
export function openTimers(run: (fire: () => void) => void): Timers {
  const pending = new Map<string, NodeJS.Timeout>();
  const cancel = (name: Name) => {
    clearTimeout(pending.get(JSON.stringify(name)));
    pending.delete(JSON.stringify(name));
  };
  return {
    set(name, delayMs, fire) {
      cancel(name);
      const due = () => {
        cancel(name);
        run(fire);
      };
      pending.set(JSON.stringify(name), setTimeout(due, Math.min(delayMs, longestMs)));
    },
    cancel,
    cancelAll: () => pending.forEach((timer) => clearTimeout(timer)),
  };
}
