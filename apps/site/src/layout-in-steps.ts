/**
 * Marks the far blocks of a lesson's text, or of the home page's contents, as the parser adds them. Removes the marks once the reader
 * scrolls or points, for 6 ms at a time. A block in the first 2.5 screens keeps no mark: Chromium would lay out all of them in one frame.
 * `lesson.css` and `code.css` of the components let browsers skip marked blocks and code that are far away. Chromium reports a pointer that
 * rests over a new page as a move by zero pixels, which does not count.
 *
 * Browsers only guess the height of a skipped block, so a jump to a place below it would lead beside that place. Therefore nothing is
 * skipped if the address names a place or the browser restores one, and a key or a click on a link to this page ends the skipping. Any
 * other click frees its own block, which would cut off a menu. A browser without scroll anchoring skips nothing, because its text would jump.
 *
 * The page gets the text of this function, so it must use nothing else from this module.
 */
function layOutInSteps() {
  const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (location.hash || !visit || visit.name.includes("#") || /reload|back/.test(visit.type)) return;
  if (!CSS.supports("overflow-anchor:auto")) return;
  const root = document.documentElement;
  const on = <Name extends keyof WindowEventMap>(
    name: Name,
    listener: (event: WindowEventMap[Name]) => unknown,
  ) => addEventListener(name, listener, { capture: true, passive: true });

  let text: Element | null = null;
  let near = 0;
  let isFar = false;
  const parser = new MutationObserver(() => {
    text ??= document.querySelector("[class=prose], .home-contents");
    if (text === null) return;
    root.dataset["layout"] ??= "in-steps";
    const blocks = [...text.children] as HTMLElement[];
    for (const block of blocks.slice(near)) block.toggleAttribute("data-skipped", true);
    // Each measurement forces a layout, so they end with the first far block.
    while (!isFar && near < blocks.length) {
      isFar = blocks[near]!.offsetTop >= 2.5 * innerHeight;
      if (!isFar) blocks[near++]!.removeAttribute("data-skipped");
    }
    parser.disconnect();
    parser.observe(text, { childList: true });
  });
  parser.observe(root, { childList: true, subtree: true });
  on("DOMContentLoaded", () => parser.disconnect());

  function end() {
    parser.disconnect();
    if (!root.hasAttribute("data-layout")) return;
    root.removeAttribute("data-layout");
    for (const block of document.querySelectorAll("[data-skipped]")) block.removeAttribute("data-skipped");
  }

  function step() {
    for (const until = performance.now() + 6; performance.now() < until;) {
      const next = document.querySelector("[data-skipped], [data-layout] .lc-listing > pre[style]");
      if (next === null) return end();
      next.removeAttribute(next.hasAttribute("data-skipped") ? "data-skipped" : "style");
      root.getBoundingClientRect(); // forces the layout
    }
    setTimeout(step, 20);
  }

  let hasBegun = false;
  function begin() {
    if (hasBegun) return;
    hasBegun = true;
    if (document.readyState === "loading") on("DOMContentLoaded", () => setTimeout(step));
    else setTimeout(step);
  }

  on("scroll", begin);
  on("pointerdown", begin);
  on("pointermove", (move) => (move.movementX || move.movementY) && begin());
  on("keydown", end);
  on("hashchange", end);
  on("click", ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest("dialog") || target.closest("a")?.pathname === location.pathname) end();
    else target.closest("[data-skipped]")?.removeAttribute("data-skipped");
  });
}

/** Skipped blocks stay available to the browser's search and to screen readers. */
export const layoutScript = `(${String(layOutInSteps)})()`;
