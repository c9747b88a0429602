/**
 * Copies the audience's window into a frame of the same size, which is scaled down to fit its parent. Unlike this window's own
 * lesson, the copy has the step of a scene and the results of the lecturer's runs.
 */
import { slidesWindow } from "./use-report.ts";
import { visibleCopy } from "./visible-copy.ts";

const copyEveryMs = 200;

/** Null while the other window shows no slides. */
function slidesPage(): Document | null {
  try {
    return slidesWindow()?.document.querySelector("[data-screen]")?.ownerDocument ?? null;
  } catch {
    return null; // it has gone to another site
  }
}

/** Returns a function that ends the copying. */
export function startMirror(frame: HTMLIFrameElement): () => void {
  let watched: Document | null = null;
  let isStale = true;
  const changes = new MutationObserver(() => (isStale = true));

  function update(): void {
    const page = slidesPage();
    const copy = frame.contentDocument;
    frame.hidden = page === null;
    if (page === null || copy?.URL !== "about:srcdoc" || copy.readyState !== "complete") return;
    if (page !== watched) {
      changes.disconnect();
      changes.observe(page, { subtree: true, childList: true, attributes: true, characterData: true });
    }
    fit(frame, page.defaultView!);
    if (isStale || page !== watched) copyPage(page, copy);
    watched = page;
    isStale = false;
    const originals = scrollersIn(page);
    scrollersIn(copy).forEach((box, place) => box.scrollTo(0, originals[place]?.scrollTop ?? 0));
  }
  const timer = setInterval(update, copyEveryMs);
  return () => {
    clearInterval(timer);
    changes.disconnect();
  };
}

const scrollersIn = (page: Document): Element[] =>
  [...page.querySelectorAll(".prose, .lc-scene-rows")].filter((box) => box.checkVisibility());

function fit(frame: HTMLIFrameElement, { innerWidth, innerHeight }: Window): void {
  const { clientWidth, clientHeight } = frame.parentElement!;
  frame.style.width = `${innerWidth}px`;
  frame.style.height = `${innerHeight}px`;
  frame.style.scale = String(Math.min(clientWidth / innerWidth, clientHeight / innerHeight));
}

function copyPage(page: Document, copy: Document): void {
  const root = copy.documentElement;
  for (const name of root.getAttributeNames()) root.removeAttribute(name);
  for (const { name, value } of page.documentElement.attributes) root.setAttribute(name, value);
  root.toggleAttribute("data-mirror");
  // Replacing the same style sheets would make the copy flicker.
  const styles = [...page.querySelectorAll("link[rel=stylesheet], style:not(svg *)")];
  if (!styles.every((style, place) => style.isEqualNode(copy.head.children.item(place))))
    copy.head.replaceChildren(...styles.map((style) => style.cloneNode(true)));
  const body = visibleCopy(page.body) as HTMLElement;
  for (const medium of body.querySelectorAll("iframe, video, audio, source"))
    for (const name of ["src", "srcdoc"]) medium.removeAttribute(name); // it would load again, and might play
  copy.body = body;
}
