/** Tells the styles of a menu's list on which side of its button it fits (`data-side`), and how high it may be there (`--room`). */
export function noteRoom(list: HTMLElement): void {
  const menu = list.parentElement!;
  const { top, bottom, height } = menu.getBoundingClientRect();
  const scale = height / menu.offsetHeight || 1; // slides are scaled
  const frames = listClippingFrames(menu);
  const above = (top - Math.max(0, ...frames.map((frame) => frame.top))) / scale;
  const below = (Math.min(innerHeight, ...frames.map((frame) => frame.bottom)) - bottom) / scale;
  const isBelow = below >= Math.min(list.scrollHeight, above);
  list.dataset["side"] = isBelow ? "below" : "above";
  list.style.setProperty("--room", `${isBelow ? below : above}px`);
}

function listClippingFrames({ parentElement: parent }: Element): DOMRect[] {
  if (parent === null || parent === document.body) return [];
  const isClipping = getComputedStyle(parent).overflowY !== "visible";
  return [...(isClipping ? [parent.getBoundingClientRect()] : []), ...listClippingFrames(parent)];
}
