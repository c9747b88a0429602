import { longGreeting } from "@lightcone/notebook-files/test/greeting";
import { renderToString } from "react-dom/server";
import { expect, test } from "vitest";
import { StillScene } from "./still-scene.tsx";

const served = (events: number) =>
  renderToString(<StillScene picture={{ data: longGreeting(events), origin: "cell" }} />);

test("a served scene does not grow with the length of its run", () => {
  const html = served(300);
  expect(html).toContain("<svg");
  expect(served(3_000).length).toBeLessThan(html.length * 1.2);
});
