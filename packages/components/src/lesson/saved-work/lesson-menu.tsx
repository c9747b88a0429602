/** The commands for a whole lesson. They are loaded when the reader opens their menu. */
import type { OpenMenu } from "../../ui/menu-button.tsx";
import { MenuList } from "../../ui/menu.tsx";
import { useLesson } from "../../ui/page/context.ts";
import { words } from "../../ui/words.ts";
import { courseAround } from "../cell/embedding/addresses.ts";

export type LessonMenuProps = {
  readonly menu: OpenMenu;
  readonly onDownload: () => void;
  /** Shows a sentence under the menu; null removes it. */
  readonly onStatus: (status: string | null) => void;
};

export function LessonMenu({ menu, onDownload, onStatus }: LessonMenuProps) {
  const { session } = useLesson(null);

  async function runAll() {
    onStatus("The cells are running…");
    await session.runAll();
    onStatus("The run has ended. The results are in the cells above.");
  }

  async function openInNotebook() {
    onStatus(null);
    const code = await import("../../pages/own-notebook/from-lesson.ts").catch(() => null);
    if (code === null) return onStatus(words.notLoaded);
    await code.openInNotebook(session, null).catch((cause: unknown) => {
      onStatus(cause instanceof Error ? cause.message : String(cause));
    });
  }

  const isInCourse = courseAround(location, session.slug) !== null;
  const items = [
    { label: "Run all cells", onChoose: () => void runAll() },
    ...(isInCourse
      ? [{ label: "Open the lesson in a notebook", onChoose: () => void openInNotebook() }]
      : []),
    { label: "Download the lesson as a project", onChoose: onDownload },
  ];
  return <MenuList {...menu} items={items} />;
}
