/**
 * Serves a course folder with the compiled site, without an export: each request renders its page from the current files. Pages have
 * the policies of an export.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import sirv from "sirv";
import { openCourseModules, type Modules } from "../cell-modules/course-modules.ts";
import { finishPage } from "../html/finish-page.ts";
import { compiled } from "../folders.ts";
import { embedRules, headerRules, headersFor } from "../export/headers.ts";
import { maySave, receiveBlockRequest, type AnswerBlock } from "./block-requests.ts";
import { addresses, openLive, problemPage, reasonOf, script, withScript } from "./live.ts";
import { requireCompiledSite, startRenderer, type Course, type Renderer } from "../render/renderer.ts";
import { startServer, type Served } from "./local-server.ts";
import { openGuestRenderer } from "./guest-renderer.ts";
import { isFromOwnMachine } from "./own-machine.ts";

export type ServedCourse = Served & {
  /**
   * Renders the open pages again, because the course has changed. Returns the reason
   * why a page cannot be rendered; null if all can. Only for a live course.
   */
  readonly update: () => Promise<string | null>;
  /** Shows other mistakes in the open pages, or removes them. Only for a live course. */
  readonly note: (problem: string | null) => void;
  /** Replaces the course's own modules. Only for a live course. */
  readonly setModules: (modules: Modules | null) => void;
};

const rulesForFiles = [...headerRules([], ""), ...embedRules("")];

/** The document at an earlier address of an embed is complete as it is. */
const isEmbedForward = (path: string) => /^\/embed\/.*\/index\.html$/.test(path);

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

type Options = Course & {
  /** Port 0 takes any free one; otherwise the first free one from this number is taken. */
  readonly port?: number;
  /** Open pages follow the changes of the course, and the author's show its mistakes, drafts and private notes. */
  readonly live?: boolean;
  /** Reads and saves code for the author's pages. Only for a live course. */
  readonly answerBlock?: AnswerBlock;
};

/** The course as the author sees it, or as guests do. */
type View = {
  readonly renderer: Pick<Renderer, "render" | "close">;
  readonly live: ReturnType<typeof openLive>;
};

const viewWith = (renderer: View["renderer"]): View => ({ renderer, live: openLive(renderer.render) });

export const serveCourse = ({ port = 0, ...options }: Options = {}): Promise<ServedCourse> =>
  startServer(port, (origin) =>
    openHandler({ ...options, origin: options.origin ?? (process.env["LIGHTCONE_ORIGIN"] || origin) }),
  );

async function openHandler({ live: isLive = false, answerBlock, ...course }: Options) {
  requireCompiledSite();
  const modules = isLive ? openCourseModules(null) : null;
  const settings = { ...course, generated: modules?.generated };
  const author = viewWith(await startRenderer({ ...settings, showsDrafts: isLive }));
  let guests: View | undefined;
  const viewFor = (request: IncomingMessage) =>
    !isLive || isFromOwnMachine(request) ? author : (guests ??= viewWith(openGuestRenderer(settings)));
  const scripts = sirv(compiled.scripts, { etag: true });
  const standard = sirv(compiled.files, { etag: true });
  const own = modules && sirv(modules.root, { dev: true, etag: true });
  const files: typeof standard = own
    ? (request, response, next) => own(request, response, () => standard(request, response, next))
    : standard;

  const send = (
    response: ServerResponse,
    path: string,
    status: number,
    { html, policy }: { html: string; policy: string },
  ) => {
    const headers = headersFor(headerRules([{ address: path, policy }], ""), path);
    const type = "text/html; charset=utf-8";
    response.writeHead(status, { ...Object.fromEntries(headers), "Content-Type": type }).end(html);
  };

  /** Answers a page that asks for its new version. */
  const refresh = async (
    { renderer }: View,
    { url = "/", headers }: IncomingMessage,
    response: ServerResponse,
  ) => {
    const { pathname, search } = new URL(url, "http://host");
    const own = Object.entries(headers).filter(([name]) => aboutRefresh.test(name));
    const rendered = await renderer.render(
      pathname + search,
      Object.fromEntries(own.map(([name, value]) => [name, String(value)])),
    );
    const kept = [...rendered.headers].filter(([name]) => !aboutConnection.includes(name));
    response.writeHead(rendered.status, Object.fromEntries(kept)).end(rendered.body);
  };

  const answer = async (view: View, path: string, response: ServerResponse): Promise<unknown> => {
    const version = view.live.version(); // the course may change while the page is rendered
    const { status, type, location, body } = await view.renderer.render(path);
    if (location !== null) return response.writeHead(status, { Location: location }).end();
    const isPage = type.startsWith("text/html") && !isEmbedForward(path);
    if (!isPage) return response.writeHead(status, { "Content-Type": type }).end(body);
    const saves = view === author && answerBlock !== undefined && maySave(path);
    const html = isLive ? withScript(String(body), version, saves) : String(body);
    send(response, path, status, finishPage(html, ""));
  };

  const refuse = ({ live }: View, error: Error, path: string, response: ServerResponse) => {
    if (isLive) return send(response, path, 500, problemPage(reasonOf(error), live.version()));
    response.writeHead(500, { "Content-Type": "text/plain; charset=utf-8" }).end(error.message);
  };

  const route = (request: IncomingMessage, response: ServerResponse) => {
    const { pathname } = new URL(request.url ?? "/", "http://host");
    const view = viewFor(request);
    for (const [name, value] of headersFor(rulesForFiles, pathname)) response.setHeader(name, value);
    if (isLive && pathname === addresses.messages) return void view.live.connect(request, response);
    if (isLive && answerBlock && pathname === addresses.blocks)
      return receiveBlockRequest(request, response, answerBlock);
    if (isLive && pathname === addresses.script)
      return response.writeHead(200, { "Content-Type": "text/javascript; charset=utf-8" }).end(script);
    const render = () => {
      const answered =
        request.headers["rsc"] === undefined
          ? answer(view, pathname, response)
          : refresh(view, request, response);
      answered.catch((error) => refuse(view, error, pathname, response));
    };
    const under = "/_next/static";
    if (!pathname.startsWith(`${under}/`)) return files(request, response, render);
    request.url = pathname.slice(under.length);
    scripts(request, response, render);
  };
  return {
    answer: route,
    async update() {
      const [reason] = await Promise.all([author.live.update(), guests?.live.update()]);
      return (
        reason ??
        author.renderer
          .render("/mistakes.json")
          .then(({ body }) => JSON.parse(String(body)) as string | null, reasonOf)
      );
    },
    note: author.live.note,
    setModules: (changed: Modules | null) => modules?.replace(changed),
    async close() {
      for (const view of [author, guests]) {
        view?.live.close();
        await view?.renderer.close();
      }
      modules?.close();
    },
  };
}
