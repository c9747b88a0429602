/// <reference lib="dom" />
/** Shows an author's course to visitors without the token. They get the files of a build, so they see nothing that it would leave out. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { finished } from "node:stream/promises";
import type { BuildOptions } from "../export/open-build.ts";
import { removeVisitScript } from "../offline/visit-script.ts";
import { howToGetAccess } from "./access.ts";
import { openPreview } from "./preview.ts";

const scriptAddress = "/lightcone/guest.js";

/** This function runs in the browser. It tells an author who has opened the wrong address why drafts and buttons are missing. */
function showHint(text: string) {
  if (self !== top || !["localhost", "127.0.0.1"].includes(location.hostname)) return;
  if (sessionStorage.getItem("lightcone-guest") !== null) return;
  const hint = document.createElement("aside");
  hint.className = "lc-guest-hint"; // slides hide it
  hint.lang = "en";
  hint.ariaLabel = "Access for the author";
  hint.style.cssText =
    "position:fixed;inset:auto 0 0;z-index:1000;display:flex;gap:1rem;justify-content:space-between;align-items:center;" +
    "padding:0.5rem 1rem;font:0.875rem/1.4 system-ui,sans-serif;color:#fff;background:#243b53";
  const close = document.createElement("button");
  close.textContent = "Close";
  close.style.cssText =
    "min-height:2.75rem;padding:0 1rem;font:inherit;color:inherit;background:none;border:1px solid";
  close.addEventListener("click", () => {
    hint.remove();
    sessionStorage.setItem("lightcone-guest", "");
  });
  hint.append(text, close);
  document.documentElement.append(hint);
}

const hintText = `You see the course as readers will. To see drafts and to save, ${howToGetAccess}.`;
const script = `(${showHint})(${JSON.stringify(hintText)});\n`;

/** A service worker would go on answering at this address, and would download the course. */
const editPage = (html: string) =>
  removeVisitScript(html).replace("</head>", `<script src="${scriptAddress}" defer=""></script></head>`);

/** The real message may quote drafts and solutions. */
export function refuseGuest(response: ServerResponse): void {
  response
    .writeHead(500, { "Content-Type": "text/plain; charset=utf-8" })
    .end(`The course has a mistake. If you are its author, ${howToGetAccess}.\n`);
}

type Build = {
  readonly preview: ReturnType<typeof openPreview>;
  readonly responses: Set<Promise<unknown>>;
};

/** Most authors have no guests, so a build begins only at the first request after a change. */
export function openGuestSite(course: BuildOptions) {
  let current: Build | null = null;
  /** The latest build that has begun. Builds begin one after the other. */
  let opened: Promise<unknown> = Promise.resolve();
  let closed: Promise<unknown> = Promise.resolve();

  function begin(): Build {
    const preview = opened.then(() => openPreview(course, editPage));
    opened = preview.catch(() => {}); // its requests report the failure
    return { preview, responses: new Set() };
  }

  async function end({ preview, responses }: Build) {
    await Promise.all(responses);
    await (await preview).close();
  }

  /** The course has changed. */
  function expire() {
    if (current !== null) closed = Promise.allSettled([closed, end(current)]);
    current = null;
  }

  return {
    expire,
    answer(request: IncomingMessage, response: ServerResponse): void {
      if (request.url === scriptAddress)
        return void response.writeHead(200, { "Content-Type": "text/javascript; charset=utf-8" }).end(script);
      const { preview, responses } = (current ??= begin());
      const answered = preview
        .then(({ answer }) => answer(request, response))
        .catch(() => refuseGuest(response));
      const sent: Promise<unknown> = Promise.allSettled([answered, finished(response)]).then(() =>
        responses.delete(sent),
      );
      responses.add(sent);
    },
    async close(): Promise<void> {
      expire();
      await closed;
    },
  };
}
