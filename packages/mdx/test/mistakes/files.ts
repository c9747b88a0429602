import type { Mistake } from "./mistake.ts";
import { exercise, head, inWindows1252, lesson } from "./texts.ts";

const notUtf8 =
  "this file is not in UTF-8 — Save it as UTF-8: in VS Code, use `Reopen with Encoding` and then `Save with Encoding`; Notepad has `Encoding` in `Save As`.";

export const files: readonly Mistake[] = [
  {
    name: "a lesson in Windows-1252",
    broken: { [lesson]: inWindows1252(head + "\nA café.\n") },
    fixed: { [lesson]: head + "\nA café.\n" },
    message: `8:6 ${notUtf8}`,
  },
  {
    name: "a glossary in Windows-1252",
    broken: {
      "glossary.json": inWindows1252('{\n  "cafe": { "term": "café", "definition": "A place." }\n}\n'),
    },
    fixed: { "glossary.json": '{\n  "cafe": { "term": "café", "definition": "A place." }\n}\n' },
    message: `glossary.json:2:25 ${notUtf8}`,
  },
  {
    name: "an answer in Windows-1252",
    broken: exercise({ "start.ts": inWindows1252("// für dich\n1;\n") }),
    fixed: exercise({}),
    message: `lessons/clocks/exercises/vote/start.ts:1:5 ${notUtf8}`,
  },
  {
    name: "a lesson in UTF-16 without a byte order mark",
    broken: { [lesson]: Buffer.from(head + "\nA cafe.\n", "utf16le") },
    fixed: { [lesson]: head + "\nA cafe.\n" },
    message: `1:2 ${notUtf8}`,
  },
  {
    name: "a character that a program has lost",
    broken: { [lesson]: head + "\nA caf\uFFFD.\n" },
    fixed: { [lesson]: head + "\nA café.\n" },
    message:
      "8:6 a program could not read the character that was here, and wrote `�` — Write the character again.",
  },
];
