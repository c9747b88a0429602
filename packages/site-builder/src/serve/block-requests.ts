/** Receives the requests with which an author's page reads and saves code. Nobody else may send them. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { BlockAnswer } from "@lightcone/mdx/blocks";
import { howToGetAccess, type Access } from "./access.ts";

/** Gets the JSON of a request, which may be anything. */
export type AnswerBlock = (request: unknown) => Promise<BlockAnswer>;

/** Only the home page, lessons and labs save. Embeds do not, because any site may frame them. */
export const maySave = (path: string): boolean => /^\/(?:(?:lessons|labs)\/[^/]+\/)?$/.test(path);

const mostMegabytes = 4;

const statuses = { done: 200, conflict: 409, refused: 422 };

export async function receiveBlockRequest(
  request: IncomingMessage,
  response: ServerResponse,
  access: Access,
  answer: AnswerBlock,
): Promise<void> {
  const send = (status: number, body: BlockAnswer) =>
    void response
      .writeHead(status, { "Content-Type": "application/json", "Cache-Control": "no-store" })
      .end(JSON.stringify(body));
  const refuse = (status: number, reason: string) => send(status, { kind: "refused", reason });

  const { method, headers, socket } = request;
  if (!access.isAuthor(request)) return refuse(403, `Only the author can save. To do so, ${howToGetAccess}.`);
  if (!isFromOwnPage(request))
    return refuse(403, `Only a page at http://localhost:${socket.localPort}/ can save. Open it there.`);
  if (method !== "POST" || headers["content-type"] !== "application/json" || !headers["content-length"])
    return refuse(400, "The request must be a POST of JSON, with its length.");
  if (Number(headers["content-length"]) > mostMegabytes * 1e6)
    return refuse(413, `The old and the new code together are larger than ${mostMegabytes} MB.`);
  const answered = await answer(await readJson(request));
  send(statuses[answered.kind], answered);
}

/** The origin excludes all other sites, other ports, and the sandbox, whose origin is "null". */
function isFromOwnPage(request: IncomingMessage): boolean {
  const { host, origin, referer, "sec-fetch-site": site = "same-origin" } = request.headers;
  // A browser may be set to send no referrer.
  const isFromLesson = referer === undefined || (URL.canParse(referer) && maySave(new URL(referer).pathname));
  return origin === `http://${host}` && site === "same-origin" && isFromLesson;
}

/** Null if the body is incomplete, or is not JSON. */
async function readJson(request: IncomingMessage): Promise<unknown> {
  try {
    const pieces: Buffer[] = [];
    for await (const piece of request) pieces.push(piece);
    return JSON.parse(String(Buffer.concat(pieces)));
  } catch {
    return null;
  }
}
