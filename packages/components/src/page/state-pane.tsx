import { createContext, useContext, useId, useLayoutEffect, type ReactNode } from "react";
import { createPortal } from "react-dom";

/** The state pane of a workbench. It shows the state of one picture: the one in which the reader last selected an event. */
export const StatePaneContext = createContext<{
  readonly element: HTMLElement | null;
  /** The ids of all pictures. The first one has the pane. */
  readonly pictures: readonly string[];
  readonly setPictures: (change: (pictures: readonly string[]) => readonly string[]) => void;
} | null>(null);

type StatePaneProps = {
  /** The selected event of the picture; null if there is none. */
  readonly selection: number | null;
  /** Whether the picture takes the pane when it appears. */
  readonly takesPane?: boolean;
  /** Controls that only the pane needs: on a phone, the picture is in another tab. */
  readonly controls?: ReactNode;
  readonly children: ReactNode;
};

/** Moves the state of a picture into the workbench's pane. Outside a workbench, the state stays where it is. */
export function StatePane({ selection, takesPane = false, controls, children }: StatePaneProps) {
  const pane = useContext(StatePaneContext);
  const id = useId();
  const setPictures = pane?.setPictures;
  useLayoutEffect(() => {
    setPictures?.((all) => (takesPane ? [id, ...all] : [...all, id]));
    return () => setPictures?.((all) => without(all, id));
  }, [setPictures, id, takesPane]);
  useLayoutEffect(() => {
    if (selection !== null) setPictures?.((all) => (all[0] === id ? all : [id, ...without(all, id)]));
  }, [setPictures, id, selection]);
  if (pane === null) return children;
  return (
    pane.element !== null &&
    pane.pictures[0] === id &&
    createPortal(
      <>
        {controls}
        {children}
      </>,
      pane.element,
    )
  );
}

const without = (ids: readonly string[], id: string) => ids.filter((other) => other !== id);
