import { useEffect, useEffectEvent, useState } from "react";
import { listen, notesAddress, type RemoteCommand, send } from "./link.ts";
import type { Position } from "./show.ts";

/** Tells the presenter's window where the slides are, and obeys its keys. The result opens it, or is false if it was blocked. */
export function useNotesWindows(
  at: Position | null,
  isBlank: boolean,
  onCommand: (command: RemoteCommand) => void,
): () => boolean {
  const [windows] = useState(() => new Set<Window>());
  const report = useEffectEvent(() => {
    if (at === null) return;
    const { slides, index, part, parts } = at;
    const now = {
      path: location.pathname,
      id: slides[index]!.id,
      index,
      slides: slides.length,
      part,
      parts,
      size: { width: innerWidth, height: innerHeight },
      isBlank,
      isFullScreen: Boolean(document.fullscreenElement),
    };
    for (const each of windows) send(each, { report: now });
  });
  const obey = useEffectEvent(onCommand);
  useEffect(() => report(), [at, isBlank]);
  useEffect(() => {
    const ended = new AbortController();
    const sayGoodbye = () => windows.forEach((each) => send(each, { report: null }));
    listen((message, from) => {
      if (!("request" in message) || from.opener !== window) return;
      windows.add(from);
      if (message.request === null) report();
      else obey(message.request);
    }, ended.signal);
    addEventListener("pagehide", sayGoodbye, { signal: ended.signal });
    return () => {
      ended.abort();
      sayGoodbye();
    };
  }, [windows]);

  return () => {
    const notes =
      [...windows].find(({ closed }) => !closed) ??
      open(location.pathname + notesAddress, "_blank", "popup,width=1100,height=620");
    if (notes === null) return false;
    windows.add(notes);
    notes.focus();
    return true;
  };
}
