import { useEffect, useId, useRef, type ReactNode } from "react";
import { words } from "../words.ts";

export type NoteProps = {
  readonly title: string;
  readonly onClose: () => void;
  readonly children?: ReactNode;
};

/** A panel in a cell. It takes the focus, so that screen readers announce its title. Escape closes it. */
export function Note({ title, onClose, children }: NoteProps) {
  const id = useId();
  const box = useRef<HTMLElement>(null);
  useEffect(() => box.current!.focus(), [title]);
  return (
    <section
      className="lc-panel"
      ref={box}
      tabIndex={-1}
      aria-labelledby={id}
      onKeyDown={({ key }) => key === "Escape" && onClose()}
    >
      <div className="lc-panel-head">
        <p id={id}>{title}</p>
        <button type="button" className="lc-button" onClick={onClose}>
          {words.close}
        </button>
      </div>
      {children}
    </section>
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
