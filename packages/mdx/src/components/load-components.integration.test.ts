import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { loadWhole, openCourse } from "../load.ts";
import { dialFile, returning, withDial } from "../../test/mistakes/component-texts.ts";
import { courseWith } from "../../test/mistakes/mistake.ts";
import { problemsWith } from "../../test/mistakes/read-texts.ts";
import { head } from "../../test/mistakes/texts.ts";
import { createElement, renderToString, requireReact } from "./plain-react.ts";

const installed = (version: string) => ({
  "node_modules/unit/package.json": JSON.stringify({ name: "unit", version, license: "ISC" }),
  "node_modules/unit/index.js": `exports.useUnit = () => require("react").useState("ms ${version}")[0];`,
  "node_modules/unit/LICENSE": "Use it.",
  "node_modules/react/index.js": 'throw new Error("a second React");',
});

test("a component is bundled with its packages, and again only if it or one of them changes", async () => {
  const folder = await mkdtemp(join(tmpdir(), "my course "));
  onTestFinished(() => rm(folder, { recursive: true }));
  async function save(files: ReturnType<typeof courseWith>) {
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content!);
    }
    const loaded = await loadWhole(openCourse(folder));
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    expect([...loaded.value.bundles.keys()]).toEqual(["clocks"]);
    const bundle = loaded.value.bundles.get("clocks")!;
    return { bundle, html: renderToString(createElement(bundle.evaluate(requireReact)["Dial"], null)) };
  }
  const dial = withDial({ before: 'import { useUnit } from "unit";\n', code: returning("useUnit()") });
  const { bundle, html } = await save(courseWith({ ...dial, ...installed("1") }));
  expect(html).toBe("ms 1");
  expect(bundle.packages).toEqual([{ name: "unit", version: "1", license: "ISC", text: "Use it." }]);
  expect(new TextDecoder().decode(bundle.script.content)).not.toContain("my course");
  expect((await save({})).bundle).toBe(bundle);
  expect((await save(installed("2"))).html).toBe("ms 2");
  const fromNotepad = Buffer.from(`\uFEFF${returning("<b>café</b>").replaceAll("\n", "\r\n")}`, "utf16le");
  expect((await save({ [dialFile]: fromNotepad })).html).toBe("<b>café</b>");
});

test("a component that two lessons share has one syntax error", async () => {
  const raft = { "lessons/raft/lesson.mdx": `${head}import Dial from "../clocks/dial.tsx"\n` };
  expect(await problemsWith({ ...withDial({ code: "const = 1;" }), ...raft })).toHaveLength(1);
});

test("a failure names the file as it is written", async () => {
  const files = {
    ...withDial({ line: 'import Dial from "../../my café/dial"' }),
    "my café/dial.tsx": returning("props.a.b"),
  };
  expect(await problemsWith(files)).toEqual([expect.stringMatching(/^my café\/dial\.tsx:2:18 /)]);
});

test("a component is tried inside the one that contains it in the text", async () => {
  const code = `import { createContext, use } from "react";
    const Size = createContext(null);
    export const Dial = ({ children }) => <Size value={3}>{children}</Size>;
    export const Hand = () => use(Size).toFixed();`;
  const line = 'import { Dial, Hand as Pointer } from "./dial.js"';
  expect(await problemsWith(withDial({ code, line, text: "<Dial>\n- A <Pointer />\n</Dial>" }))).toEqual([]);
  expect(await problemsWith(withDial({ code, line, text: "<Pointer />" }))).toHaveLength(1);
});

test("an import may be inside an element", async () => {
  const line = '<div>\n\nimport Dial from "./dial.tsx"\n\n</div>';
  expect(await problemsWith(withDial({ line }))).toEqual([]);
});

test.each(["recorded/later.json", "exercises/x/final-test.ts", ".marks.json"])(
  "a component cannot import %s",
  async (path) => {
    const files = {
      ...withDial({ before: `import "../../other/${path}";\n` }),
      [`other/${path}`]: "{}",
    };
    expect(await problemsWith(files)).toEqual([expect.stringContaining("so a component cannot import it")]);
  },
);
