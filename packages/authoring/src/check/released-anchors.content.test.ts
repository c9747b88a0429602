import { join } from "node:path";
import { anchorsOf } from "@lightcone/lessons";
import { expect, test } from "vitest";
import { loadLesson } from "../course/load.ts";

const content = join(import.meta.dirname, "../../../../content");

test("the works that the lesson on system models cited before its split still have their anchors", async () => {
  const successors = await Promise.all(
    ["system-models", "safety-and-liveness"].map((slug) => loadLesson(content, slug)),
  );
  const anchors = successors.flatMap((lesson) => (lesson.ok ? anchorsOf(lesson.value) : []));
  for (const id of [
    "dls88",
    "alpern-schneider85",
    "castro-liskov99",
    "lundelius-lynch84",
    "ongaro-ousterhout14",
  ])
    expect(anchors).toContain(`reference-${id}`);
});
