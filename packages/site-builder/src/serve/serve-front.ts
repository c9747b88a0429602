import type { IncomingMessage, ServerResponse } from "node:http";
import type { CourseList } from "@lightcone/lessons/load";
import { frontPage } from "../html/front-page.ts";
import { startServer, type Served } from "./local-server.ts";
import { isFromOwnMachine } from "./own-machine.ts";

type Options = {
  readonly port: number;
  /** The current list. Rejects with its mistakes. */
  readonly read: () => Promise<CourseList>;
  /** The address of a course's server, with a slash at its end. */
  readonly open: (name: string) => Promise<string>;
};

/** Serves the front page of several courses while their author writes. Each course has a server of its own, to which its address leads. */
export function serveFront({ port, read, open }: Options): Promise<Served> {
  async function answer(request: IncomingMessage, response: ServerResponse) {
    const { pathname, search } = new URL(request.url ?? "/", "http://host");
    const [, first = "", ...rest] = pathname.split("/");
    const list = await read();
    if (list.courses.some(({ name }) => name === first))
      return response.writeHead(307, { Location: (await open(first)) + rest.join("/") + search }).end();
    // Without this header, the course's server would take a guest for the author.
    const headers = isFromOwnMachine(request) ? {} : { Via: "1.1 lightcone" };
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
  return startServer(port, async () => ({ answer }));
}
