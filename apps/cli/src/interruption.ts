/** The exit status after each signal: 128 and its number, as shells report it. */
const statuses = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;

/** Runs work that ends by itself after Ctrl+C, SIGTERM or SIGHUP. The reason of its signal is the exit status. */
export async function untilInterrupted<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const stop = new AbortController();
  // The listeners stay until the results are written, because npm passes on the same Ctrl+C a second time.
  const listeners = Object.entries(statuses).map(
    ([name, status]) => [name, () => stop.abort(status)] as const,
  );
  for (const [name, listener] of listeners) process.on(name, listener);
  try {
    return await work(stop.signal);
  } finally {
    for (const [name, listener] of listeners) process.off(name, listener);
  }
}
