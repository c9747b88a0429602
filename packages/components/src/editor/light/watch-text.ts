/**
 * Calls `onText` after each change of a text area. If a keyboard inserts several lines at once, as from its clipboard,
 * Chromium reports each line and each line break. Only the last of these events counts.
 */
export function watchText(area: HTMLTextAreaElement, onText: () => void): () => void {
  let awaitedLength = 0;
  let lateReport: ReturnType<typeof setTimeout> | undefined;
  const cancelLateReport = () => clearTimeout(lateReport);
  const report = () => {
    cancelLateReport();
    awaitedLength = 0;
    onText();
  };

  area.addEventListener("beforeinput", ({ data }) => {
    const keptLength = area.textLength - (area.selectionEnd - area.selectionStart);
    awaitedLength = data?.includes("\n") ? keptLength + data.replaceAll("\r\n", "\n").length : 0;
  });
  area.addEventListener("input", () => {
    if (area.textLength >= awaitedLength) return report();
    // The text stays shorter if it replaces more than the selection, such as a word that is being composed.
    cancelLateReport();
    lateReport = setTimeout(report);
  });
  return cancelLateReport;
}
