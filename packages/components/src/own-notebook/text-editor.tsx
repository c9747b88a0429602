import { useId, type KeyboardEvent } from "react";

export type TextEditorProps = {
  readonly label: string;
  readonly hint: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly onDone: () => void;
};

/** A field for Markdown or for the element of an input. Escape, Ctrl+Enter and Shift+Enter finish the edit. */
export function TextEditor({ label, hint, value, onChange, onDone }: TextEditorProps) {
  const id = useId();
  const onKeyDown = (event: KeyboardEvent) => {
    const isRun = event.key === "Enter" && (event.ctrlKey || event.metaKey || event.shiftKey);
    if (event.nativeEvent.isComposing || (!isRun && event.key !== "Escape")) return;
    event.preventDefault();
    onDone();
  };
  return (
    <>
      <textarea
        className="lc-text-editor"
        aria-label={label}
        aria-describedby={id}
        rows={Math.min(24, Math.max(4, value.split("\n").length + 1))}
        value={value}
        data-first
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
        onKeyDown={onKeyDown}
      />
      <p className="lc-editor-hint" id={id}>
        {hint}
      </p>
    </>
  );
}
