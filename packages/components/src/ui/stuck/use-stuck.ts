import { useEffect, useState } from "react";

const listeners = new Set<(cell: string) => void>();

/** The reader starts over with the code of this cell, so its hints and its solution close. */
export function closeHelp(cell: string): void {
  for (const listener of listeners) listener(cell);
}

/** Whether the help with the code of this cell is open. */
export function useStuck(cell: string) {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const listener = (closed: string) => closed === cell && setOpen(false);
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }, [cell]);
  return [isOpen, setOpen] as const;
}
