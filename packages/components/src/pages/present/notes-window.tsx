import { useEffect, useEffectEvent, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { Lesson } from "../../session/lesson.ts";
import { addressOf } from "./address.ts";
import { commandOf } from "./keys.ts";
import type { RemoteCommand, Report } from "./link.ts";
import { outline } from "./outline.ts";
import { type Preview, startPreview } from "./preview.ts";
import { numberOf } from "./print.ts";
import { openScreen } from "./screen.ts";
import { request, useReport } from "./use-report.ts";

/** The presenter's window: the notes, the position and the next slide. Its keys go to the window with the slides. */
export function NotesWindow({ data }: { readonly data: Lesson }) {
  const title = useRef<HTMLHeadingElement>(null);
  const notes = useRef<HTMLDivElement>(null);
  const next = useRef<HTMLDivElement>(null);
  const preview = useRef<Preview>(null);
  const report = useReport();
  const now = typeof report === "string" ? null : report;
  const [last, setLast] = useState(now);
  if (now !== null && now !== last) setLast(now);
  const [wantsFullScreen, setWantsFullScreen] = useState(false);
  if (wantsFullScreen && now?.isFullScreen) setWantsFullScreen(false);

  function run(command: RemoteCommand): void {
    setWantsFullScreen(command === "fullScreen" && !now?.isFullScreen && !now?.isBlank);
    request(command);
  }
  const onKey = useEffectEvent((press: KeyboardEvent) => {
    const command = commandOf(press);
    const scrollsNotes = press.target === notes.current && /^Arrow(?:Up|Down)$/.test(press.key);
    if (command === undefined || scrollsNotes) return;
    press.preventDefault();
    press.stopPropagation();
    if (command !== "leave" && command !== "notes") run(command);
  });
  const readSlides = useEffectEvent((lesson: Element) => outline(lesson, data));
  useEffect(() => {
    const lesson = title.current!.closest("article")!;
    const places = { notes: notes.current!, next: next.current! };
    const started = startPreview(openScreen(lesson, title.current!), () => readSlides(lesson), places);
    preview.current = started;
    const ended = new AbortController();
    addEventListener("keydown", (press) => onKey(press), { capture: true, signal: ended.signal });
    return () => {
      ended.abort();
      started.end();
    };
  }, []);
  useEffect(() => preview.current!.show(now), [now]);

  const button = (command: RemoteCommand, text: string) => (
    <button type="button" className="lc-button" disabled={now === null} onClick={() => run(command)}>
      {text}
    </button>
  );
  const { lang, dir } = document.querySelector<HTMLElement>("article .prose")!;
  const panel = (
    <div className="lc-notes-window" lang="en" dir="ltr">
      <h1>
        Notes{" "}
        <span role="status">
          {now && `for slide ${numberOf(now.index, now.slides, now.part, now.parts)}`}
        </span>
      </h1>
      <div
        className="lc-slide-notes"
        ref={notes}
        role="region"
        aria-label="Notes"
        tabIndex={0}
        lang={lang || document.documentElement.lang}
        dir={dir || undefined}
        data-is-live={now !== null || undefined}
      />
      <h2>Next</h2>
      <div className="lc-next-slide" ref={next} data-is-end={(now !== null && isEnd(now)) || undefined} />
      <div className="lc-notes-controls">
        <p>
          {button("previous", "← Previous")}
          {button("next", "Next →")}
          {button("blank", now?.isBlank ? "Show the slide" : "Black screen")}
        </p>
        <p role="alert">
          {noticeOf(report, wantsFullScreen)}{" "}
          {report === "closed" && (
            <a href={addressOf(last?.id ?? "title", last?.part ?? 0)}>Show the slides here</a>
          )}
        </p>
      </div>
    </div>
  );
  return (
    <>
      <h1 className="lc-slide-title" ref={title} />
      {createPortal(panel, document.querySelector("main")!)}
    </>
  );
}

const isEnd = ({ index, slides, part, parts }: Report) => index + 1 === slides && part + 1 === parts;

function noticeOf(report: ReturnType<typeof useReport>, wantsFullScreen: boolean): string {
  if (report === "closed") return "The window with the slides is closed.";
  if (report === "away")
    return "Waiting for the slides. If the other window shows a lesson, press Present there.";
  if (report.isBlank) return "The audience sees a black screen.";
  return wantsFullScreen ? "If the slides do not fill their screen, press F in their window." : "";
}
