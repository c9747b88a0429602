/** The folds of the served page. Those of the components follow their own state. */
const served = 'main details:not([class*="lc-"], [class*="lc-"] *)';

type Place = { readonly areOpen: readonly boolean[]; readonly top: number };

/**
 * Back, Forward and a reload return to a page with its folds as the reader left them. A browser that loads the page again restores only
 * the distance from the top, which is another place while the folds are closed.
 */
export function keepFolds(view: Window): void {
  const { document, performance } = view;
  const key = `lightcone-folds-1:${view.location.pathname}`;
  const findFolds = () => [...document.querySelectorAll<HTMLDetailsElement>(served)];

  function save() {
    const place: Place = { areOpen: findFolds().map(({ open }) => open), top: view.scrollY };
    try {
      if (place.areOpen.length > 0) view.sessionStorage.setItem(key, JSON.stringify(place));
    } catch {
      // Without storage, the page starts with its usual folds.
    }
  }

  function restore() {
    const place = readPlace(view, key);
    const folds = findFolds();
    if (place?.areOpen?.length !== folds.length) return; // the page may have changed since
    const changed = folds.filter(({ open }, index) => open !== place.areOpen[index]);
    for (const fold of changed) fold.open = !fold.open;
    if (changed.length > 0) view.scrollTo({ top: place.top, behavior: "instant" });
  }

  view.addEventListener("pagehide", save);
  const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (arrival?.type !== "back_forward" && arrival?.type !== "reload") return;
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", restore);
  else restore();
}

function readPlace(view: Window, key: string): Place | null {
  try {
    return JSON.parse(view.sessionStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}
