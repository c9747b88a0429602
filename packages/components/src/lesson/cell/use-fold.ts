import { type SyntheticEvent, useEffect, useRef, useState } from "react";
import { scrollIntoView } from "../../ui/page/scroll.ts";

/**
 * A fold with code. It opens by itself whenever one of `reasons` becomes true, or when the address names `anchor`, and stays
 * open until the reader closes it.
 */
export function useFold(reasons: readonly boolean[], anchor: string | null, onClose: () => void) {
  const ref = useRef<HTMLDetailsElement>(null);
  const [isOpen, setOpen] = useState(reasons.includes(true));
  const [previous, setPrevious] = useState(reasons);
  const changed = reasons.filter((reason, place) => reason !== previous[place]);
  if (changed.length > 0) {
    setPrevious(reasons);
    if (changed.includes(true)) setOpen(true);
  }
  // The reader or the browser may have opened it before the scripts arrived.
  useEffect(() => {
    if (ref.current?.open) setOpen(true);
  }, []);
  useEffect(() => {
    if (anchor === null) return undefined;
    const reveal = () => {
      if (location.hash !== `#${anchor}` || ref.current!.open) return;
      ref.current!.open = true;
      ref.current!.scrollIntoView();
    };
    reveal();
    addEventListener("hashchange", reveal);
    return () => removeEventListener("hashchange", reveal);
  }, [anchor]);
  const onToggle = ({ currentTarget }: SyntheticEvent<HTMLDetailsElement>) => {
    setOpen(currentTarget.open);
    if (!currentTarget.open) onClose();
  };
  const toggle = () => {
    setOpen(!isOpen);
    ref.current!.open = !isOpen;
    // A table or an opened run can lie between the button and the code.
    if (!isOpen && ref.current!.getBoundingClientRect().top > innerHeight) scrollIntoView(ref.current);
  };
  return { isOpen, toggle, details: { ref, open: isOpen, onToggle, suppressHydrationWarning: true } };
}
