import { expect } from "@playwright/test";

/** All cells except those of exercises, which need an answer. */
export const cells = ".lc-cell:not(.lc-exercise *)";

export type Outputs = Record<string, { readonly text: string; readonly pictures: readonly string[] }>;

/** The text and the pictures of each cell, without controls. `inPage` calls a function in the page, with `cells`. */
export async function readOutputs(
  inPage: (read: (cells: string) => Outputs | null) => Promise<Outputs | null>,
): Promise<Outputs> {
  let outputs: Outputs | null = null;
  await expect.poll(async () => (outputs = await inPage(outputsOf)), "all scenes are drawn").not.toBeNull();
  return outputs!;
}

/**
 * Runs in the page, and returns null while a scene is not drawn. A picture is the list of its elements with their sorted
 * attributes. A run moves a scene to another step, so a scene counts as it is printed: its messages and its captions.
 */
function outputsOf(cells: string): Outputs | null {
  // Only a live figure has its row of tools, and only a served one has markup as the text of `noscript`.
  const ignored = "button, details, noscript, .lc-frame-details .lc-debug-row, .lc-scene-player";
  const describe = (element: Element) =>
    [element.tagName, ...[...element.attributes].map(({ name, value }) => `${name}=${value}`).sort()].join(
      " ",
    );
  const counts = (part: Element) =>
    part.closest(ignored) === null && (part.closest(".lc-scene") ?? part).getClientRects().length > 0;

  // A served scene prints another picture than a live one, whose code waits for a gesture.
  document.body.dispatchEvent(new PointerEvent("pointermove", { bubbles: true }));
  dispatchEvent(new Event("beforeprint"));
  const isDrawn = [...document.querySelectorAll(`${cells} .lc-scene`)]
    .filter(counts)
    .every((scene) => scene.querySelector(".lc-scene-paper:not(.lc-scene-still *)") !== null);
  const outputs = [...document.querySelectorAll(cells)].map((cell) => {
    const output = cell.querySelector(".lc-output")!;
    const pictures = [...output.querySelectorAll("svg")]
      .filter(counts)
      .map((svg) => [...[...svg.querySelectorAll("*")].map(describe), svg.textContent].join("\n"));
    const words = output.cloneNode(true) as Element;
    words
      .querySelectorAll(`svg, [role=status], .lc-quiz-verdict, ${ignored}`)
      .forEach((part) => part.remove());
    return [cell.id, { text: words.textContent.replace(/\s+/g, " "), pictures }] as const;
  });
  dispatchEvent(new Event("afterprint"));
  return isDrawn ? Object.fromEntries(outputs) : null;
}

/** Runs in the page. Moves the focus into a cell, where shortcuts work. All cells of a lesson may be folded. */
export const focusRun = (): boolean =>
  [...document.querySelectorAll<HTMLElement>(".lc-run")].some((run) => {
    run.closest("details")?.setAttribute("open", "");
    run.focus();
    return document.activeElement === run;
  });
