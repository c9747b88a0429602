// @ts-check
/**
 * Keeps the open pages of a course current while its author writes. Each page listens for messages. After a change, the server first
 * renders the page itself: only if that succeeds does it ask the browser to render the page again, so a mistake never takes a page down.
 */
import { pagePolicy, withPolicy } from "../html/policy.mjs";

/** The address of the messages, and that of the script that reads them. */
export const addresses = { messages: "/lightcone/messages", script: "/lightcone/live.js" };

/**
 * @typedef {object} Message
 * @property {string} version Changes with every change of the course.
 * @property {boolean} renders Whether the page can be rendered now.
 * @property {string | null} problem The mistakes in the course, for its author.
 */

/** This function runs in the browser. The answer to a page that cannot be rendered contains the attribute `data-problem`. */
function listen() {
  const isPage = !("problem" in document.documentElement.dataset);
  const { messages, version: rendered } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  let shown = rendered;
  const box = document.createElement("pre");
  box.setAttribute("role", "alert");
  box.style.cssText =
    "position:fixed;inset:auto 0 0;z-index:1000;margin:0;padding:1rem 1.5rem;max-height:40vh;overflow:auto;" +
    "white-space:pre-wrap;font:0.875rem/1.5 ui-monospace,monospace;color:#fff;background:#8c1d18";
  const about = new URLSearchParams({ page: location.pathname, version: rendered ?? "" });
  const source = new EventSource(`${messages}?${about}`);
  source.onmessage = ({ data }) => {
    /** @type {Message} */
    const { version, renders, problem } = JSON.parse(data);
    box.textContent = problem;
    if (problem === null || !isPage) box.remove();
    else document.documentElement.append(box);
    if (shown === version || !renders) return;
    shown = version;
    // Next renders the page again and keeps the state of its parts, such as edited cells and the place in the text.
    const { next } = /** @type {{ next?: { router?: { refresh(): void } } }} */ (
      /** @type {unknown} */ (window)
    );
    if (isPage && next?.router) next.router.refresh();
    else location.reload();
  };
}

export const script = `(${listen})();\n`;

/** Adds the script to a page that shows this version of the course. React ignores it. @param {string} html @param {string} version */
export const withScript = (html, version) =>
  html.replace(
    "</head>",
    `<script src="${addresses.script}" data-messages="${addresses.messages}" data-version="${version}" defer=""></script></head>`,
  );

/**
 * The answer to a page that cannot be rendered. It shows the reason, and then the page as soon as that is possible.
 * @param {string} problem
 * @param {string} version
 */
export function problemPage(problem, version) {
  const text = problem.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const style = "margin:2rem;white-space:pre-wrap;font:1rem/1.6 ui-monospace,monospace";
  const head = `<meta charset="utf-8"/><title>A mistake in the course</title>`;
  const page = `<!doctype html><html lang="en" data-problem=""><head>${head}</head><body><pre style="${style}">${text}</pre></body></html>`;
  const live = withScript(page, version);
  const policy = pagePolicy(live);
  return { html: withPolicy(live, policy), policy };
}

/** The reason why a page was not rendered. @param {Error} error */
export const reasonOf = ({ cause, message }) => (typeof cause === "string" ? cause : message);

/**
 * Tells the open pages about changes.
 * @param {(path: string) => Promise<unknown>} render Rejects with the reason if the page at an address cannot be rendered.
 * @param {(message: string) => string} reword Changes the wording of reasons.
 */
export function openLive(render, reword) {
  /** The open pages, by their connections. @type {Map<import("node:http").ServerResponse, string>} */
  const pages = new Map();
  const begun = Date.now().toString(36); // a page may have been opened before this server started
  let changes = 0;
  /** Mistakes that do not prevent a page from being rendered. @type {string | null} */
  let note = null;

  const version = () => `${begun}-${changes}`;

  /** @param {import("node:http").ServerResponse} page @param {Omit<Message, "version">} message */
  const tell = (page, message) =>
    page.write(`data: ${JSON.stringify({ version: version(), ...message })}\n\n`);

  /** The reason why a page cannot be rendered; null if it can. @param {string} path */
  const reasonAt = (path) =>
    render(path).then(
      () => null,
      (/** @type {Error} */ error) => reword(reasonOf(error)),
    );

  return {
    /** The current version of the course. */
    version,
    /** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
    async connect(request, response) {
      const { searchParams } = new URL(request.url ?? "/", "http://host");
      const path = searchParams.get("page") ?? "/";
      response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
      pages.set(response, path);
      response.once("close", () => pages.delete(response));
      const isCurrent = searchParams.get("version") === version();
      const reason = isCurrent ? null : await reasonAt(path); // a current page ignores the answer
      tell(response, { renders: reason === null, problem: reason ?? note });
    },
    /** The course has changed. Returns the reason why a page cannot be rendered; null if all can. */
    async update() {
      changes++;
      if (pages.size === 0) return reasonAt("/"); // every page reads the whole course, so any one finds its mistakes
      /** @type {Map<string, string | null>} */
      const reasons = new Map();
      for (const [page, path] of pages) {
        const reason = reasons.has(path) ? (reasons.get(path) ?? null) : await reasonAt(path);
        reasons.set(path, reason);
        tell(page, { renders: reason === null, problem: reason ?? note });
      }
      return [...reasons.values()].find((reason) => reason !== null) ?? null;
    },
    /** Shows other mistakes in all pages, or removes them. @param {string | null} problem */
    note(problem) {
      if (note === problem) return;
      note = problem;
      for (const page of pages.keys()) tell(page, { renders: true, problem });
    },
    close() {
      for (const page of pages.keys()) page.end();
    },
  };
}
