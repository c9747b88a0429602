import { Menu } from "../../ui/menu.tsx";
import type { Command } from "./keys.ts";
import { numberOf } from "./print.ts";
import { hasCell, type Position } from "./show.ts";

export type SlideBarProps = {
  readonly at: Position;
  readonly notice: string | null;
  readonly onCommand: (command: Command) => void;
};

/** The number of the slide, and buttons for everything that the keys do. */
export function SlideBar({
  at: { slides, index, part, parts, isEditing, isLost },
  notice,
  onCommand,
}: SlideBarProps) {
  const slide = slides[index]!;
  const alert = notice ?? (isLost ? "This lesson has no slide with that address." : null);
  const button = (command: Command, text: string, label = text) => (
    <button type="button" className="lc-button" aria-label={label} onClick={() => onCommand(command)}>
      {text}
    </button>
  );
  const item = (command: Command, label: string) => ({ label, onChoose: () => onCommand(command) });
  return (
    <nav className="lc-slide-bar" lang="en" dir="ltr" aria-label="Slides">
      {alert !== null && <span role="alert">{alert}</span>}
      {index === 0 && alert === null && (
        <span>Use the arrow keys or a clicker. Escape returns to the lesson.</span>
      )}
      {index === 0 && button("notes", "Notes", "Notes in the presenter's window")}
      {hasCell(slide) && button("edit", isEditing ? "Back to the slide" : "Code")}
      {button("previous", "←", "Previous")}
      <span role="status">
        {numberOf(index, slides.length, part, parts)}
        <span className="lc-unseen">: {(slide.title ?? slide.blocks[0]!).textContent}</span>
      </span>
      {slide.view === "question" ? button("next", "Show the answer") : button("next", "→", "Next")}
      <Menu
        text="More"
        label="More for these slides"
        items={[
          ...(document.fullscreenEnabled ? [item("fullScreen", "Full screen (F)")] : []),
          item("notes", "Presenter's window (P)"),
          item("blank", "Black screen (B)"),
          { label: "Print", onChoose: () => print() },
          item("leave", "Return to the lesson (Escape)"),
        ]}
      />
    </nav>
  );
}
