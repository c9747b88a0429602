import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sizeOf, stagingOf, stillWidths } from "@lightcone/diagrams/scene";
import { readExecution } from "@lightcone/simulation";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { drawnRuns } from "../../src/cells/lost-captions.ts";
import { locate, read } from "./examples.ts";
import { openGuides } from "./guides.ts";

const guides = await openGuides(locate("docs"));
afterAll(guides.close);

test.each(guides.slugs)(
  "the guide %s has working links, sound examples and current recordings",
  async (slug) => {
    expect((await guides.check(slug)).join("\n")).toBe("");
  },
);

test("every folder of recordings belongs to a guide", () => {
  expect(guides.slugs).toEqual(expect.arrayContaining(readdirSync(locate("docs/recorded"))));
});

/** `open` writes the guide "a", and opens its folder as a manual. */
function temporaryGuide() {
  const folder = mkdtempSync(join(tmpdir(), "guides-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  async function open(...blocks) {
    writeFileSync(join(folder, "a.md"), ["# A", ...blocks].join("\n\n"));
    const opened = await openGuides(folder);
    onTestFinished(opened.close);
    return opened;
  }
  return { folder, open };
}

test("the lesson in the README is a sequence diagram in which one delay loses a like", async () => {
  const { open } = temporaryGuide();
  const blocks = read("README.md").match(/^(`{3,})mdx\n[^]*?^\1$/gm);
  for (const block of blocks) expect(block).toMatch(/^`+mdx\n---\ntitle: .+\nsummary: .+\n---\n/); // a lesson needs front matter
  const readme = await open(...blocks.map((block) => block.replace("mdx", "mdx preview")));
  expect(await readme.record("a")).toEqual([]);
  expect(await readme.check("a")).toEqual([]);

  const { results, endings } = await readme.play("a");
  const [run] = drawnRuns(results[0].outputs).map(readExecution);
  expect(sizeOf([stagingOf(run)], stillWidths.wide).isSequence).toBe(true);
  const listing = endings.join("\n");
  expect(listing).toMatch(/✓ Both likes count\..*\s+\[\]\n.*likes: 2/);
  expect(listing).toMatch(/Only one like counts\. You win\.\s+\["Delay [^"]+"\]\n.*likes: 1/);
});

test(
  "the check finds a stale recording, dead links and a game that cannot be won",
  { tags: "deep" },
  async () => {
    const { folder, open } = temporaryGuide();
    expect(await (await open("```ts\n1 + 1;\n```")).record("a")).toEqual([]);
    expect(existsSync(join(folder, "recorded/a/start.json"))).toBe(true);

    const game = `import { simulate, steady } from "lightcone/simulation";
    import { ping } from "lightcone/protocols/ping";
    simulate(ping(), { nodes: 2, model: steady({ latencyMs: 10 }), until: { timeMs: 20 } })
      .drawn({ goal: { text: "Win.", moves: 1, when: () => false } });`;
    const changed = await open(
      "```ts\n1 + 2;\n```",
      "[a](a.md#gone) [b](b.md) [c](../README.md) ![d](d.webp)",
      `~~~mdx preview\n\`\`\`ts cell id=game\n${game}\n\`\`\`\n~~~`,
    );
    const report = (await changed.check("a")).join("\n");
    expect(report).toMatch(/`start` has changed[^]*`npm run manual -- a`/);
    expect(report).toMatch(/docs\/a.md:14:.* the goal/);
    for (const link of ["a.md#gone", "b.md", "../README.md", "d.webp"])
      expect(report).toContain(`does not have \`${link}\``);
  },
);
