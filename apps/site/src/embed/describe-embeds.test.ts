import { parseLesson } from "@lightcone/mdx";
import { expect, test } from "vitest";
import { describeEmbeds } from "./describe-embeds.ts";

const cell = (attributes: string) => `\`\`\`ts cell ${attributes}\n${"1;\n".repeat(20)}\`\`\``;
const figure = (data = {}) => ({ outputs: [{ kind: "shown", shown: { type: "execution", data } }] });

function embedsOf(blocks: readonly string[], results: object) {
  const text = ["---\ntitle: Photos\nsummary: S\n---", ...blocks].join("\n\n");
  const reading = parseLesson(text, { file: "photos.mdx", slug: "photos" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return describeEmbeds(reading.lesson, new Map(Object.entries(results)));
}

test("a figure without a title is named by its goal, its section or its lesson", () => {
  const embeds = embedsOf(
    [
      cell("id=first"),
      "## Copies",
      cell("id=game"),
      cell("id=setup"),
      cell("id=one"),
      cell('id=titled title="Kept"'),
      cell("id=two"),
      "## Later",
    ],
    {
      game: figure({ appearance: { goal: { text: "Can you lose the photo? Click a message." } } }),
      setup: { outputs: [] },
      one: figure(),
      two: figure(),
    },
  );
  expect(Object.fromEntries(embeds.map(({ id, title }) => [id, title]))).toEqual({
    first: "Photos",
    game: "Can you lose the photo?",
    setup: "Copies",
    one: "Copies",
    titled: "Kept",
    two: "Copies (2)",
  });
});

test("folded code adds to the height only if the embed has nothing else to show", () => {
  const embeds = embedsOf([cell("id=open"), cell("id=folded code=folded"), cell("id=setup code=folded")], {
    open: figure(),
    folded: figure(),
    setup: { outputs: [] },
  });
  expect(embeds.map(({ height }) => height)).toEqual([1080, 640, 660]);
});
