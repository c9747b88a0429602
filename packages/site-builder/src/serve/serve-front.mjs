// @ts-check
import { createServer } from "node:http";
import { frontPage } from "../html/front-page.mjs";
import { end, listen } from "./serve.mjs";

/**
 * Serves the front page of several courses while their author writes. Each course has a server of its own, to which its address leads.
 * @param {object} options
 * @param {number} options.port
 * @param {() => Promise<import("../html/front-page.mjs").CourseList>} options.read The current list. Rejects with its mistakes.
 * @param {(name: string) => Promise<string>} options.open The address of a course's server, with a slash at its end.
 */
export async function serveFront({ port, read, open }) {
  /** @param {string} url @param {import("node:http").ServerResponse} response */
  async function answer(url, response) {
    const { pathname, search } = new URL(url, "http://host");
    const [, first = "", ...rest] = pathname.split("/");
    const list = await read();
    if (list.courses.some(({ name }) => name === first))
      return response.writeHead(307, { Location: (await open(first)) + rest.join("/") + search }).end();
    // The first course also has the styles and fonts of the front page.
    const found = await fetch((await open(list.courses[0]?.name ?? "")) + pathname.slice(1) + search);
    const body = Buffer.from(await found.arrayBuffer());
    if (pathname !== "/")
      return response
        .writeHead(found.status, { "Content-Type": found.headers.get("Content-Type") ?? "" })
        .end(body);
    const { html } = frontPage(list, String(body), "");
    return response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" }).end(html);
  }
  const server = createServer(({ url = "/" }, response) => {
    answer(url, response).catch(({ message }) =>
      response.writeHead(500, { "Content-Type": "text/plain; charset=utf-8" }).end(message),
    );
  });
  return { url: `http://localhost:${await listen(server, port)}/`, close: () => end(server) };
}
