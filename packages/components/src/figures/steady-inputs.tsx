import { type ReactNode, useLayoutEffect, useRef, useState } from "react";

/** The inputs below a picture. While the pointer is on them, they stay in place, however the caption and the picture change. */
export function SteadyInputs({ children }: { readonly children: ReactNode }) {
  const row = useRef<HTMLDivElement>(null);
  const [isPointedAt, setPointedAt] = useState(false);
  useLayoutEffect(() => (isPointedAt ? holdInPlace(row.current!) : undefined), [isPointedAt]);
  return (
    <div
      ref={row}
      className="lc-frame-inputs"
      // Scrolling also brings the row under a resting pointer, and must not be undone.
      onPointerMove={() => setPointedAt(true)}
      onPointerDown={() => setPointedAt(true)}
      onPointerLeave={() => setPointedAt(false)}
    >
      {children}
    </div>
  );
}

/**
 * Scrolls by as much as each change of the page has moved the row. If the page cannot scroll that far, as in an embed, the
 * picture above the row makes up the rest. Returns a function that lets go.
 */
function holdInPlace(row: HTMLElement): () => void {
  const top = () => row.getBoundingClientRect().top;
  let wanted = top();
  let resized: HTMLElement | null = null;
  const restorePicture = () => resized && Object.assign(resized.style, { height: "", overflowY: "" });
  const hasMoved = () => Math.abs(top() - wanted) >= 1;
  const onScroll = () => {
    if (hasMoved()) wanted = top();
  };
  const observer = new MutationObserver(() => {
    if (!hasMoved()) return;
    restorePicture();
    for (let outer = row.parentElement; outer !== null && hasMoved(); outer = outer.parentElement)
      outer.scrollBy({ top: top() - wanted, behavior: "instant" });
    resized = hasMoved()
      ? row.closest("figure")!.querySelector<HTMLElement>(".lc-frame-picture, .lc-sc-picture")
      : null;
    if (resized === null) return;
    const slideScale = row.getBoundingClientRect().width / row.offsetWidth;
    resized.style.height = `${Math.max(0, resized.offsetHeight + (wanted - top()) / slideScale)}px`;
    resized.style.overflowY = "auto";
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  addEventListener("scroll", onScroll, true);
  return () => {
    observer.disconnect();
    removeEventListener("scroll", onScroll, true);
    restorePicture();
  };
}
