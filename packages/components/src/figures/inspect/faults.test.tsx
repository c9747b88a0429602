import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { Faults } from "./faults.tsx";

it.each([
  ["data(seq 1)", { type: "ACK" }, "“data(seq 1)” from A to B is lost</li>"],
  ["ACK(1001)", { type: "ACK" }, "ACK from A to B is lost</li>"],
  ["thanks", "ACK", "“thanks”: ACK from A to B is lost</li>"],
])("lets the reader find the lost message that is labeled %s", (label, message, expected) => {
  const execution = {
    faults: [{ words: "ACK from A to B is lost", at: 0, event: 0, envelope: 0 }],
    envelopes: [{ message: 0 }],
    messages: [message],
    appearance: { labels: [label] },
  };
  expect(renderToStaticMarkup(<Faults execution={execution} />)).toContain(expected);
});
