import { useEffect, useRef, type ReactNode } from "react";
import { PanelFrame } from "./panel-frame.tsx";

export type NoteProps = {
  readonly title: string;
  readonly onClose: () => void;
  readonly children?: ReactNode;
};

/** A panel in a cell. It takes the focus, so that screen readers announce its title. Escape closes it. */
export function Note({ title, onClose, children }: NoteProps) {
  const box = useRef<HTMLElement>(null);
  useEffect(() => box.current!.focus(), [title]);
  return (
    <PanelFrame ref={box} title={title} onClose={onClose}>
      {children}
    </PanelFrame>
  );
}

/** Text for the reader to copy. The focus selects all of it. */
export function TextToCopy({ label, text }: { readonly label: string; readonly text: string }) {
  return (
    <textarea
      className="lc-to-copy"
      aria-label={label}
      value={text}
      rows={4}
      readOnly
      onFocus={({ currentTarget }) => currentTarget.select()}
    />
  );
}
