/**
 * The messages between the slides and their presenter's window. That window is a second page of the same lesson, so it can show
 * later slides without touching the audience's screen. It belongs to the window that opened it, which stays true if either reloads.
 */
import { slidePrefix } from "../../ui/presenting.ts";
import type { Command } from "./keys.ts";
import type { Size } from "./screen.ts";

export const notesAddress = `${slidePrefix}title&presenter`;

export const isNotesWindow = (): boolean => location.hash === notesAddress;

/** Leaving the slides would show the audience the lesson with its answers, so only their own window can do that. */
export type RemoteCommand = Exclude<Command, "leave" | "notes">;

/** What the audience sees. */
export type Report = {
  /** The path of the lesson's page. */
  readonly path: string;
  readonly id: string;
  readonly index: number;
  readonly slides: number;
  readonly part: number;
  readonly parts: number;
  readonly size: Size;
  readonly isBlank: boolean;
  readonly isFullScreen: boolean;
};

/** Without a command, a request only asks for a report. The report is null when the slides end. */
type Message = { readonly request: RemoteCommand | null } | { readonly report: Report | null };

export function send(to: Window, message: Message): void {
  // Only a key or a click may fill the screen. Chromium lets a window pass that right on.
  const delegates =
    "request" in message && message.request === "fullScreen" && navigator.userActivation?.isActive;
  const options = { targetOrigin: location.origin, ...(delegates && { delegate: "fullscreen" }) };
  to.postMessage({ slides: message }, options);
}

/** Listens to this site's other windows. Cells run under another origin, so they cannot send these messages. */
export function listen(onMessage: (message: Message, from: Window) => void, signal: AbortSignal): void {
  const onAny = ({ origin, source, data }: MessageEvent<{ slides?: Message } | null>) => {
    if (origin === location.origin && source !== null && data?.slides)
      onMessage(data.slides, source as Window);
  };
  addEventListener("message", onAny, { signal });
}
