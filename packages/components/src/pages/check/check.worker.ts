/** Checks files outside of the page's thread, so that the page can show the progress and stop the work. */
import { answer } from "./answer.ts";
import type { Answer, Request } from "./messages.ts";

addEventListener(
  "message",
  ({ data }: MessageEvent<Request>) => void answer(data, (each) => postMessage(each)),
);
postMessage({ kind: "loaded" } satisfies Answer);
