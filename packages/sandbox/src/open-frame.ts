import { hello, type ToFrame } from "./messages.ts";

/** The page's connection to a sandbox document. */
export type Frame = {
  post(message: ToFrame): void;
  /** Closes the port and removes the document with its workers. */
  close(): void;
};

/**
 * Loads the sandbox document in a frame with an opaque origin and sends it one port. `hear` receives its messages
 * unchecked, and `undefined` for a message that could not be deserialized.
 */
export function openFrame(url: string, hear: (received: unknown) => void): Frame {
  const { port1: port, port2: theirs } = new MessageChannel();
  port.onmessage = (event) => hear(event.data);
  port.onmessageerror = () => hear(undefined);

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
    // An opaque origin cannot be specified as the target. Any document there receives only the reader's own cells.
    element.contentWindow?.postMessage(hello, "*", [theirs]);
  };
  let element = load(hasServiceWorker() ? "header" : "attribute");

  return {
    post: (message) => port.postMessage(message),
    close() {
      port.onmessage = null; // ignores messages that are already queued
      port.close();
      element.remove();
    },
  };
}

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
  element.title = "Cell sandbox";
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
