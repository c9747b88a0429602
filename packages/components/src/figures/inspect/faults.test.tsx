import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { Faults } from "./faults.tsx";

it.each([
  ["data(seq 1)", "“data(seq 1)” from A to B is lost</li>"],
  ["ACK(1001)", "ACK from A to B is lost</li>"],
])("lets the reader find the lost message that is labeled %s", (label, expected) => {
  const execution = {
    faults: [{ words: "ACK from A to B is lost", at: 0, event: 0, envelope: 0 }],
    envelopes: [{ message: 0 }],
    appearance: { labels: [label] },
  };
  expect(renderToStaticMarkup(<Faults execution={execution} />)).toContain(expected);
});
