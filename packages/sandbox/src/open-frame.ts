import { hello, type ToFrame } from "./messages.ts";

/** The page's connection to a sandbox document. */
export type Frame = {
  post(message: ToFrame): void;
  /** Closes the port and removes the document with its workers. */
  close(): void;
};

/**
 * Loads the sandbox document in a frame with an opaque origin and sends it one port. `hear` receives its messages
 * unchecked, and `undefined` for a message that could not be deserialized. A document that has loaded but does not answer
 * is requested again. Post only after its first message.
 */
export function openFrame(url: string, hear: (received: unknown) => void): Frame {
  let port: MessagePort | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let attempts = 0;

  const load = (isolation: Isolation): HTMLIFrameElement => {
    const frame = document.createElement("iframe");
    if (isolation === "attribute") isolate(frame);
    frame.src = url;
    hide(frame);
    frame.addEventListener("load", () => connect(isolation), { once: true });
    document.body.append(frame);
    return frame;
  };
  const connect = (isolation: Isolation) => {
    if (isolation === "header" && element.contentDocument !== null) {
      // The page can read the document, so the header was missing. The document refuses to work like this.
      element.remove();
      element = load("attribute");
      return;
    }
    isolate(element); // a header applies to one document, the attribute also to every later one in this frame
    const channel = new MessageChannel();
    port = channel.port1;
    port.onmessage = (event) => receive(event.data);
    port.onmessageerror = () => receive(undefined);
    // An opaque origin cannot be specified as the target. Any document there receives only the reader's own cells.
    element.contentWindow?.postMessage(hello, "*", [channel.port2]);
    attempts += 1;
    awaitAnswer(attempts * answerParts);
  };
  const receive = (received: unknown) => {
    clearTimeout(timer);
    hear(received);
  };
  const awaitAnswer = (parts: number) => {
    timer = setTimeout(() => (parts > 1 ? awaitAnswer(parts - 1) : reopen()), partMs);
  };
  const open = () => load(hasServiceWorker() ? "header" : "attribute");
  const reopen = () => {
    close();
    element = open();
  };
  const close = () => {
    clearTimeout(timer);
    if (port !== null) port.onmessage = null; // ignores messages that are already queued
    port?.close();
    element.remove();
  };
  let element = open();

  return { post: (message) => port?.postMessage(message), close };
}

/**
 * A frame does not report a failed download. It may load an error page, which never answers, while a real document answers within
 * milliseconds. The wait is counted in parts, so that a busy page loses only one, and it grows with each attempt. A download that
 * breaks off causes no event at all, so only the host's time limit ends it.
 */
const answerParts = 4;
const partMs = 500;

/**
 * The source of the frame's opaque origin. Browsers do not let a service worker serve a frame with the attribute `sandbox`,
 * so such a frame cannot load offline. The site's service worker sends the same restrictions in the header
 * `Content-Security-Policy: sandbox allow-scripts` instead.
 */
type Isolation = "attribute" | "header";

/** Whether a service worker controls the page. In a frame whose storage is blocked, even asking throws. */
function hasServiceWorker(): boolean {
  try {
    return Boolean(navigator.serviceWorker?.controller);
  } catch {
    return false;
  }
}

/** Allows scripts and nothing else: allow-same-origin would defeat the sandbox. */
const isolate = (element: HTMLIFrameElement) => element.sandbox.add("allow-scripts");

/** Hides the frame but keeps it in the layout, because browsers slow down frames with `display: none`. */
function hide(element: HTMLIFrameElement) {
  element.title = "Cell sandbox"; // only tools show it: screen readers skip the frame
  element.lang = "en";
  element.tabIndex = -1;
  element.ariaHidden = "true";
  Object.assign(element.style, {
    position: "fixed",
    bottom: "0",
    width: "1px",
    height: "1px",
    border: "0",
    opacity: "0",
    pointerEvents: "none",
  });
}
