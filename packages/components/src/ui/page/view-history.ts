/**
 * Gives each view that fills the window an entry in the history, so that the browser's Back closes it instead of leaving the page.
 *
 * A page cannot delete entries, so an entry can outlast its view: after a reload, after Forward, or if a link has added another
 * entry. Back and Forward skip such an entry, and the next view reuses it.
 */

export type View = {
  /** A modal view covers the others, so Back must close it first. */
  readonly isModal: boolean;
  readonly close: () => void;
};

/** The state of a view's entry. Later entries have higher ids, and `openedAt` is the address of the preceding entry. */
type Entry = { readonly id: number; readonly openedAt: string };

type Place = { readonly entry: Entry | undefined; readonly address: string; readonly historyLength: number };

/** The open views. A view has null while it waits for its entry. */
const views = new Map<View, Entry | null>();
let lastPlace: Place | undefined;
/** The browser goes back some time after we ask for it, and no entry may be added until then. */
let isGoingBack = false;
let hasLeftView = false;

/** Whether the last step in the history has only left a view. That also undoes a change of the address during the view. */
export const hasBackLeftView = (): boolean => hasLeftView;

/** A page calls this at its start, because a reload may have left it on the entry of a view. */
export function followHistory(): void {
  lastPlace ??= currentPlace();
  addEventListener("popstate", onStep);
  addEventListener("pageshow", updatePlace); // the reader may return from another page
}

/** Returns a function to call when the view has closed. */
export function enterView(view: View): () => void {
  followHistory();
  views.set(view, null);
  updateHistory();
  return () => {
    views.delete(view);
    queueMicrotask(updateHistory); // a view that opens in the same update takes over the entry
  };
}

/** The state for an entry that the page adds for another reason, perhaps while a view is open. */
export const stateWithoutView = (): unknown =>
  history.state && { ...history.state, lightconeView: undefined };

const currentPlace = (): Place => ({
  entry: history.state?.lightconeView,
  address: location.href,
  historyLength: history.length,
});
const updatePlace = (): void => void (lastPlace = currentPlace());
const idOf = ({ entry }: Place): number => entry?.id ?? 0;
const isUnused = ({ entry }: Place): boolean =>
  entry !== undefined && ![...views.values()].some((used) => used?.id === entry.id);

/** Whether `place` is where the view of `entry` was opened. */
const precedes = (place: Place, entry: Entry | undefined): boolean =>
  entry !== undefined && place.address === entry.openedAt && idOf(place) < entry.id;

function updateHistory(): void {
  if (isGoingBack) return;
  const isCovered = [...views.keys()].some(({ isModal }) => isModal);
  for (const [view, entry] of views)
    if (entry === null && (view.isModal || !isCovered)) views.set(view, takeEntry());
  lastPlace = currentPlace();
  isGoingBack = isUnused(lastPlace);
  if (isGoingBack) history.back();
}

function takeEntry(): Entry {
  const place = currentPlace();
  if (isUnused(place)) return place.entry!;
  const entry = { id: Math.max(Date.now(), idOf(place) + 1), openedAt: place.address };
  // Closing may lead to another place in the page, and the browser must not scroll back from there.
  history.scrollRestoration = "manual";
  // Next reloads the page at an entry that lacks its own state. It adds that state only if the call has an address.
  history.pushState({ ...history.state, lightconeView: entry }, "", place.address);
  history.scrollRestoration = "auto";
  return entry;
}

function onStep(): void {
  const from = lastPlace!;
  const to = currentPlace();
  lastPlace = to;
  // A link may lead to the address at which a view was opened, but it is not a step back.
  const isNewEntry = history.state === null && to.historyLength !== from.historyLength;
  hasLeftView = !isNewEntry && precedes(to, from.entry);
  if (hasLeftView) setTimeout(() => (history.scrollRestoration = "auto"));

  const left = [...views].filter(
    ([, entry]) => !isNewEntry && entry && entry.id <= idOf(from) && precedes(to, entry),
  );
  for (const [view] of left.reverse()) view.close();
  if (isGoingBack) {
    isGoingBack = false;
    updateHistory();
  } else if (hasLeftView && left.length === 0) history.back();
  else if (isUnused(to) && precedes(from, to.entry)) history.forward();
}
