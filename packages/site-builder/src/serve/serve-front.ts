import type { IncomingMessage, ServerResponse } from "node:http";
import type { CourseList } from "@lightcone/mdx/load";
import { frontPage } from "../html/front-page.ts";
import { createAccess } from "./access.ts";
import { refuseGuest } from "./guest-site.ts";
import { startServer, type Served } from "./local-server.ts";

type Options = {
  readonly port: number;
  /** The author's token, which the courses share. */
  readonly token: string;
  /** The current list. Rejects with its mistakes. */
  readonly read: () => Promise<CourseList>;
  /** The address of a course's server, with a slash at its end. */
  readonly open: (name: string) => Promise<string>;
};

/** Serves the front page of several courses while their author writes. Each course has a server of its own, to which its address leads. */
export function serveFront({
  port,
  token,
  read,
  open,
}: Options): Promise<Served & { readonly authorUrl: string }> {
  const access = createAccess(token);

  async function answer(request: IncomingMessage, response: ServerResponse) {
    if (access.signIn(request, response)) return;
    if (access.isAuthor(request)) await forward(request, response, { Cookie: access.cookie });
    else await forward(request, response, {}).catch(() => refuseGuest(response));
  }

  async function forward(
    request: IncomingMessage,
    response: ServerResponse,
    headers: Record<string, string>,
  ) {
    const { pathname, search } = new URL(request.url ?? "/", "http://host");
    const [, first = "", ...rest] = pathname.split("/");
    const list = await read();
    if (list.courses.some(({ name }) => name === first))
      return response.writeHead(307, { Location: (await open(first)) + rest.join("/") + search }).end();
    // The first course also has the styles and fonts of the front page.
    const found = await fetch((await open(list.courses[0]?.name ?? "")) + pathname.slice(1) + search, {
      headers,
    });
    const body = Buffer.from(await found.arrayBuffer());
    if (pathname !== "/")
      return response
        .writeHead(found.status, { "Content-Type": found.headers.get("Content-Type") ?? "" })
        .end(body);
    const { html } = frontPage(list, String(body), "");
    return response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" }).end(html);
  }
  return startServer(port, async (origin) => ({ answer, authorUrl: access.addToken(`${origin}/`) }));
}
