// @ts-check
/**
 * Serves a course folder with the compiled site, without an export: each request renders its page from the current files. Pages have
 * the policies of an export.
 *
 *     node scripts/render.mjs [FOLDER]
 *
 * The browser tests import `serveCourse`.
 */
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import sirv from "sirv";
import { openCourseDoors } from "../cell-modules/course-modules.mjs";
import { finishPage } from "../html/finish-page.mjs";
import { compiled } from "../folders.mjs";
import { embedRules, headerRules, headersFor } from "../export/headers.mjs";
import { addresses, openLive, problemPage, reasonOf, script, withScript } from "./live.mjs";
import { startRenderer } from "../render/renderer.mjs";
import { end, listen } from "./serve.mjs";

/**
 * @typedef {object} ServedCourse
 * @property {string} url
 * @property {number} port
 * @property {() => Promise<string | null>} update Renders the open pages again, because the course has changed. Returns the reason
 *   why a page cannot be rendered; null if all can. Only for a live course.
 * @property {(problem: string | null) => void} note Shows other mistakes in the open pages, or removes them. Only for a live course.
 * @property {(modules: import("../cell-modules/course-modules.mjs").Modules | null) => void} setModules Replaces the course's own modules. Only for a
 *   live course.
 * @property {() => Promise<void>} close
 */

const rulesForFiles = [...headerRules([], ""), ...embedRules("")];

/** The document at an earlier address of an embed is complete as it is. @param {string} path */
const isEmbedForward = (path) => /^\/embed\/.*\/index\.html$/.test(path);

/** The headers with which Next asks for a new version of an open page. */
const aboutRefresh = /^(?:rsc|next-.*)$/;

/** The headers that belong to a connection and not to a page. */
const aboutConnection = [
  "connection",
  "content-encoding",
  "content-length",
  "keep-alive",
  "transfer-encoding",
];

/**
 * @param {{ port?: number, live?: boolean, reword?: (message: string) => string } & import("../render/renderer.mjs").Course} [options] `port` 0
 *   takes any free one. With `live`, open pages follow the changes of the course, and show its mistakes. `reword` changes messages.
 * @returns {Promise<ServedCourse>}
 */
export async function serveCourse({
  port = 0,
  live: isLive = false,
  reword = (text) => text,
  ...course
} = {}) {
  const doors = isLive && existsSync(compiled.files) ? openCourseDoors(null) : null; // the renderer reports a missing site
  const renderer = await startRenderer({ ...course, generated: doors?.generated });
  const live = openLive(renderer.render, reword);
  const kinds = { etag: true, brotli: true, gzip: true };
  const scripts = sirv(compiled.scripts, kinds);
  const standard = sirv(compiled.files, kinds);
  const own = doors && sirv(doors.root, { dev: true, etag: true });
  /** @type {typeof standard} */
  const files = own
    ? (request, response, next) => own(request, response, () => standard(request, response, next))
    : standard;

  /** @param {import("node:http").ServerResponse} response @param {string} path @param {number} status @param {{ html: string, policy: string }} page */
  const send = (response, path, status, { html, policy }) => {
    const headers = headersFor(headerRules([{ address: path, policy }], ""), path);
    const type = "text/html; charset=utf-8";
    response.writeHead(status, { ...Object.fromEntries(headers), "Content-Type": type }).end(html);
  };

  /** Answers a page that asks for its new version. @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
  const refresh = async ({ url = "/", headers }, response) => {
    const { pathname, search } = new URL(url, "http://host");
    const own = Object.entries(headers).filter(([name]) => aboutRefresh.test(name));
    const rendered = await renderer.render(
      pathname + search,
      Object.fromEntries(own.map(([name, value]) => [name, String(value)])),
    );
    const kept = [...rendered.headers].filter(([name]) => !aboutConnection.includes(name));
    response.writeHead(rendered.status, Object.fromEntries(kept)).end(rendered.body);
  };

  /** @param {string} path @param {import("node:http").ServerResponse} response @returns {Promise<unknown>} */
  const answer = async (path, response) => {
    const version = live.version(); // the course may change while the page is rendered
    const { status, type, location, body } = await renderer.render(path);
    if (location !== null) return response.writeHead(status, { Location: location }).end();
    const isPage = type.startsWith("text/html") && !isEmbedForward(path);
    if (!isPage) return response.writeHead(status, { "Content-Type": type }).end(body);
    send(response, path, status, finishPage(isLive ? withScript(String(body), version) : String(body), ""));
  };

  /** @param {Error} error @param {string} path @param {import("node:http").ServerResponse} response */
  const refuse = (error, path, response) => {
    if (isLive) return send(response, path, 500, problemPage(reword(reasonOf(error)), live.version()));
    response.writeHead(500, { "Content-Type": "text/plain; charset=utf-8" }).end(error.message);
  };

  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://host");
    for (const [name, value] of headersFor(rulesForFiles, pathname)) response.setHeader(name, value);
    if (isLive && pathname === addresses.messages) return void live.connect(request, response);
    if (isLive && pathname === addresses.script)
      return response.writeHead(200, { "Content-Type": "text/javascript; charset=utf-8" }).end(script);
    const render = () => {
      const answered =
        request.headers["rsc"] === undefined ? answer(pathname, response) : refresh(request, response);
      answered.catch((error) => refuse(error, pathname, response));
    };
    const under = "/_next/static";
    if (!pathname.startsWith(`${under}/`)) return files(request, response, render);
    request.url = pathname.slice(under.length);
    scripts(request, response, render);
  });
  const taken = await listen(server, port);
  return {
    url: `http://localhost:${taken}/`,
    port: taken,
    update: live.update,
    note: live.note,
    setModules: (modules) => doors?.replace(modules),
    async close() {
      live.close();
      await end(server);
      await renderer.close();
      doors?.close();
    },
  };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { url, close } = await serveCourse({
    folder: process.argv[2] ?? process.env.LIGHTCONE_COURSE,
    port: Number(process.env.PORT ?? 4321),
  });
  console.log(`\n  The course is at ${url}\n  Ctrl+C ends it.\n`);
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) process.once(signal, () => void close());
}
