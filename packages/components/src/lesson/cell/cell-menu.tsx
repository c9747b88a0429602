/** The items in the menu of a cell. They are loaded when the reader comes near its button. */
import type { ReactNode } from "react";
import { courseAround, embedPath } from "./embedding/addresses.ts";
import { estimatedHeight } from "./embedding/estimated-height.ts";
import { Note, TextToCopy } from "../../ui/page/note.tsx";
import { embedSnippet } from "./embedding/snippet.ts";
import { copy } from "../../ui/clipboard.ts";
import type { OpenMenu } from "../../ui/menu-button.tsx";
import { MenuList, type MenuItem } from "../../ui/menu.tsx";
import { useNotebook } from "../../ui/page/context.ts";
import { isLesson, type LessonSession } from "../../session/session.ts";
import { isEdited, setAside } from "../../session/saved-work/cell-work.ts";
import { words as shared } from "../../ui/words.ts";
import type { BarProps } from "./bar.tsx";

const words = {
  workbench: "Open in the workbench",
  compare: "Compare with the lesson’s code",
  reset: "Reset to the lesson’s code",
  versions: (number: number) => `Other versions (${number})`,
  runOnly: "Run without an attack",
  sources: "Show the source of imported packages",
  openCell: "Open in notebook",
  notOpened: "The notebook was not opened",
  copyEmbed: "Copy embed code",
  copied: "The embed code is copied",
  notCopied: "The browser did not allow copying, so copy the embed code below",
  embedCode: "Embed code",
  howToEmbed: "Paste it into the HTML of your page. The embed shows the lesson’s code, without your changes.",
} as const;

const answerWords = { compare: "Compare with the starter", reset: "Reset to the starter" };

export type CellMenuProps = BarProps & {
  readonly menu: OpenMenu;
  /** Shows a panel under the bar; null removes it. */
  readonly onNote: (note: ReactNode) => void;
};

export function CellMenu(props: CellMenuProps) {
  const { id, versions, actions, onPanel, menu } = props;
  const { session, project, sources, state } = useNotebook();
  const cell = state.cells[id]!;
  const aside = setAside(cell).length;
  const course = courseAround(location, session.slug);
  const openSources = () => {
    const own = [{ id, source: cell.source }];
    import("../../ui/sources/imported-sources.ts").then(
      ({ importedSources }) => sources.open(importedSources(project.entryPoints, own, project.cells())),
      () => {}, // like the view itself, which opens only if its code can be loaded
    );
  };
  const { compare, reset } = isLesson(session) && !(id in state.references) ? words : answerWords;
  const versionItems: readonly MenuItem[] = [
    { label: compare, isDisabled: versions.compare === null, onChoose: () => versions.compare?.() },
    { label: reset, isDisabled: versions.reset === null, onChoose: () => versions.reset?.() },
    {
      label: words.versions(aside),
      isDisabled: aside === 0,
      onChoose: () => onPanel({ kind: "versions" }),
    },
  ];
  const items: readonly MenuItem[] = [
    ...(actions?.runWithoutAttack ? [{ label: words.runOnly, onChoose: actions.runWithoutAttack }] : []),
    ...(isEdited(cell) || aside > 0 ? versionItems : []),
    ...(actions?.expand ? [{ label: words.workbench, onChoose: actions.expand }] : []),
    { label: words.sources, onChoose: openSources },
    ...(isLesson(session) && course !== null ? lessonItems(props, session, course) : []),
  ];
  return <MenuList {...menu} items={items} />;
}

/** The items that only the page of a lesson has. `course` is the address of the course. */
function lessonItems(props: CellMenuProps, session: LessonSession, course: string): readonly MenuItem[] {
  const { id, name, recorded, menu, onNote } = props;
  const { slug, cells, exercises = [] } = session.lesson;
  const show = (title: string, content: ReactNode) => {
    const close = () => {
      onNote(null);
      menu.close();
    };
    onNote(
      <Note title={title} onClose={close}>
        {content}
      </Note>,
    );
  };

  async function openInNotebook() {
    onNote(null);
    const code = await import("../../pages/own-notebook/from-lesson.ts").catch(() => null);
    if (code === null) return show(words.notOpened, <p>{shared.notLoaded}</p>);
    await code.openInNotebook(session, id).catch((cause: unknown) => {
      show(words.notOpened, <p>{cause instanceof Error ? cause.message : String(cause)}</p>);
    });
  }

  async function copyEmbedCode() {
    onNote(null);
    const { source } = cells.find((cell) => cell.id === id)!;
    const isExercise = exercises.some((exercise) => exercise.id === id);
    const height = estimatedHeight(source, recorded, isExercise);
    const snippet = embedSnippet(course + embedPath(slug, id), name, height);
    const isCopied = await copy(snippet);
    show(
      isCopied ? words.copied : words.notCopied,
      <>
        <p>{words.howToEmbed}</p>
        <TextToCopy label={words.embedCode} text={snippet} />
      </>,
    );
  }

  return [
    { label: words.openCell, onChoose: () => void openInNotebook() },
    { label: words.copyEmbed, onChoose: () => void copyEmbedCode() },
  ];
}
