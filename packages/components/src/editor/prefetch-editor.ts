/** Starts to load the editor because the reader seems about to open it. */
export function prefetchEditor(): void {
  import("./choose-editor.ts").then(({ loadEditor }) => loadEditor()).catch(() => {}); // the editor itself reports a failure when it opens
}
