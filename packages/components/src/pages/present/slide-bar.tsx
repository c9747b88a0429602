import { slideMessages } from "@lightcone/base";
import type { ReactNode } from "react";
import { useMessages } from "../../ui/page/language.tsx";
import { Menu } from "../../ui/menu.tsx";
import type { Command } from "./keys.ts";
import { placeMessage } from "./place.ts";
import { hasCell, type Position } from "./show.ts";

export type SlideBarProps = {
  readonly at: Position;
  readonly notice: ReactNode;
  readonly onCommand: (command: Command) => void;
};

/** The number of the slide, and buttons for everything that the keys do. */
export function SlideBar({
  at: { slides, index, part, parts, isEditing, isLost },
  notice,
  onCommand,
}: SlideBarProps) {
  const t = useMessages(slideMessages);
  const slide = slides[index]!;
  const heading = slide.view === "title" ? slide.blocks[0]!.querySelector("h1") : slide.title;
  const isQuestion = slide.view === "question";
  const alert = notice ?? (isLost ? t.node("unknownSlide") : null);
  const button = (command: Command, text: ReactNode, label?: ReturnType<typeof t.label>) => (
    <button type="button" className="lc-button" {...label} onClick={() => onCommand(command)}>
      {text}
    </button>
  );
  const item = (key: keyof typeof slideMessages.english & `${string}Item`, command: Command | "print") => ({
    label: t(key),
    mark: t.mark(key),
    onChoose: () => (command === "print" ? print() : onCommand(command)),
  });
  // The arrows keep the direction of their keys in every language.
  // Everything that varies comes before them, so they keep their places on every slide.
  return (
    <nav className="lc-slide-bar" lang={t.mark("slides").lang} dir="ltr" aria-label={t("slides")}>
      {alert !== null && <span role="alert">{alert}</span>}
      {index === 0 && alert === null && <span>{t.node("help")}</span>}
      {isQuestion && alert === null && <span aria-hidden>{t.node("showAnswer")}: →</span>}
      <span role="status">
        {t.node(...placeMessage({ index, slides: slides.length, part, parts }))}
        <span className="lc-unseen">: {(heading ?? slide.blocks[0]!).textContent}</span>
      </span>
      {index === 0 && button("notes", t.node("notes"), t.label("notesLabel"))}
      {hasCell(slide) && button("edit", t.node(isEditing ? "backToSlide" : "code"))}
      {button("previous", "←", t.label("previous"))}
      {button("next", "→", t.label(isQuestion ? "showAnswer" : "next"))}
      <Menu
        text={t("more")}
        label={t("moreLabel")}
        items={[
          ...(document.fullscreenEnabled ? [item("fullScreenItem", "fullScreen")] : []),
          item("presenterItem", "notes"),
          item("blackScreenItem", "blank"),
          item("printItem", "print"),
          item("leaveItem", "leave"),
        ]}
      />
    </nav>
  );
}
