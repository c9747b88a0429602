import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const lessonWith = (text: string, value = "({ votes: [1, 2] });") => ({
  "lesson.mdx": `---\ntitle: Votes\nsummary: S\n---\n\n${text}\n\n\`\`\`ts cell id=tally\n${value}\n\`\`\`\n`,
});
const drawing = (code: string) =>
  `export const Dots = ({ tally }) => ${code};\n\n<Dots tally={cells.tally} />`;

test("a cell's data is recorded once the text reads it, and `check` tries the component with it", async () => {
  const parts = [{ title: "Part", summary: "All.", lessons: [{ slug: "votes", path: "lesson.mdx" }] }];
  const { folder, write } = courseWith({
    "course.json": JSON.stringify({ title: "Votes", description: "D", parts }),
  });
  const recorded = () => JSON.parse(readFileSync(join(folder, "recorded/tally.json"), "utf8")).outputs[0];
  async function printed(command: string, files: Readonly<Record<string, string>>) {
    write(files);
    return (await courseIn(folder, [command])).printed.join("\n");
  }

  await printed("record", lessonWith("Text."));
  expect(recorded()).toEqual({ kind: "value", text: "{ votes: [1, 2] }" });
  await printed("record", lessonWith(drawing("tally.votes.length")));
  expect(recorded().plain).toEqual({ value: { votes: [1, 2] } });
  expect(await printed("check", {})).toBe("✓ votes  1 cell, 0 events");
  expect(await printed("check", lessonWith(drawing("tally.nodes.length")))).toMatch(
    /lesson\.mdx:6:\d+\s+`Dots` in .*lesson\.mdx:8 fails here: Cannot read/,
  );
  expect(await printed("check", lessonWith(drawing("null"), "({ votes: new Map() });"))).toMatch(
    /lesson\.mdx:8:7\s+the data of cell `tally` contains a Map at \.votes/,
  );
});
