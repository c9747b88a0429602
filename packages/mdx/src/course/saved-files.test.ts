/** Files as people and their programs save them. */
import { expect, test } from "vitest";
import { problemsWith } from "../../test/mistakes/read-texts.ts";
import { exercise, head, lesson } from "../../test/mistakes/texts.ts";
import { soundCourse } from "../../test/mistakes/mistake.ts";

const text = `${head}\n## Time\n\nClocks are naïve: “now” is late.\n`;

function utf16(text: string, order: "little" | "big"): Uint8Array {
  const bytes = Buffer.from(`\uFEFF${text}`, "utf16le");
  return order === "little" ? bytes : bytes.swap16();
}

/** Each form of saving, applied to a lesson, an answer, hints and all JSON files. */
test.each<readonly [string, (text: string) => string | Uint8Array]>([
  ["UTF-8 with a byte order mark", (text) => `\uFEFF${text}`],
  ["UTF-16, as old versions of Notepad save", (text) => utf16(text, "little")],
  ["UTF-16 in the other byte order", (text) => utf16(text, "big")],
  ["the line ends of Windows", (text) => text.replaceAll("\n", "\r\n")],
  ["the line ends of old Macs", (text) => text.replaceAll("\n", "\r")],
  ["blank lines at the beginning", (text) => `\n \n${text}`],
  ["no line end at the end", (text) => text.trimEnd()],
  [
    "no-break spaces after the marks of headings, items and keys",
    (text) => text.replace(/^( *(?:#+|-|\w+:)) /gm, "$1\u00A0"),
  ],
  ["spaces at the ends of lines", (text) => text.replaceAll("\n", "  \n")],
])("%s", async (_, save) => {
  const files = exercise({
    "hints.md": "Wait.\n\n---\n\nFor all.\n",
    "wrong-late.ts": "/** Too late. */\n3;\n",
  });
  const all = { ...soundCourse, ...files, [lesson]: `${text}\n${String(files[lesson]).slice(head.length)}` };
  const saved = Object.entries(all).map(([path, content]) => [path, save(content as string)]);
  expect(await problemsWith(Object.fromEntries(saved))).toEqual([]);
});

test("files that editors, systems and synchronized folders leave beside an exercise are ignored", async () => {
  const names = [
    ".DS_Store",
    "._start.ts",
    "Thumbs.db",
    "desktop.ini",
    "start.ts~",
    ".start.ts.swp",
    "#start.ts#",
  ];
  const others = [
    "start.ts.bak",
    "start.ts.orig",
    "start.ts___jb_tmp___",
    "4913",
    "~$hints.docx",
    ".git/HEAD",
  ];
  const left = Object.fromEntries(
    [...names, ...others].map((name) => [name, new Uint8Array([0xff, 0x00, 0xe9])]),
  );
  expect(await problemsWith(exercise(left))).toEqual([]);
});
