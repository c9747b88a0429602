import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { HandlerButton } from "./handler-link.tsx";

test.each([
  [["await", "line 13 of answer"], "Show the await in line 13"],
  [["onMessage", "Ack"], "Show onMessage.Ack in the code"],
])("the button to the reader's code names no cell: %j", (handler, words) => {
  const html = renderToString(<HandlerButton handler={handler} onClick={() => {}} />);
  expect(html.replaceAll(/<[^>]*>/g, "")).toBe(words);
});
