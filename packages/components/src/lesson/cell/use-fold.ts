import { createContext, type SyntheticEvent, useEffect, useRef, useState } from "react";

/** Whether the fold that a cell shares with its neighbors is closed. */
export const IsInClosedFoldContext = createContext(false);

/** A fold with code. It opens by itself once the reader edits the code, and stays open until the reader closes it. */
export function useFold(isNeeded: boolean) {
  const ref = useRef<HTMLDetailsElement>(null);
  const [isOpen, setOpen] = useState(isNeeded);
  const [wasNeeded, setWasNeeded] = useState(isNeeded);
  if (isNeeded !== wasNeeded) {
    setWasNeeded(isNeeded);
    if (isNeeded) setOpen(true);
  }
  // The reader or the browser may have opened it before the scripts arrived.
  useEffect(() => {
    if (ref.current?.open) setOpen(true);
  }, []);
  const onToggle = ({ currentTarget }: SyntheticEvent<HTMLDetailsElement>) => setOpen(currentTarget.open);
  return { isOpen, setOpen, details: { ref, open: isOpen, onToggle, suppressHydrationWarning: true } };
}
