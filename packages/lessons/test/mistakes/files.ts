import type { Mistake } from "./mistake.ts";
import { exercise, head, inWindows1252, lesson } from "./texts.ts";

export const files: readonly Mistake[] = [
  {
    name: "a lesson in Windows-1252",
    broken: { [lesson]: inWindows1252(head + "\nA café.\n") },
    fixed: { [lesson]: head + "\nA café.\n" },
    message:
      "8:6 this file is not in UTF-8; in Windows-1252, the character here would be `é` — Save it as UTF-8: VS Code has `Save with Encoding`, and Notepad has `Encoding` in `Save As`.",
  },
  {
    name: "a glossary in Windows-1252",
    broken: {
      "glossary.json": inWindows1252('{\n  "cafe": { "term": "café", "definition": "A place." }\n}\n'),
    },
    fixed: { "glossary.json": '{\n  "cafe": { "term": "café", "definition": "A place." }\n}\n' },
    message:
      "glossary.json:2:25 this file is not in UTF-8; in Windows-1252, the character here would be `é` — Save it as UTF-8: VS Code has `Save with Encoding`, and Notepad has `Encoding` in `Save As`.",
  },
  {
    name: "an answer in Windows-1252",
    broken: exercise({ "start.ts": inWindows1252("// für dich\n1;\n") }),
    fixed: exercise({}),
    message:
      "lessons/clocks/exercises/vote/start.ts:1:5 this file is not in UTF-8; in Windows-1252, the character here would be `ü` — Save it as UTF-8: VS Code has `Save with Encoding`, and Notepad has `Encoding` in `Save As`.",
  },
  {
    name: "letters that a program has changed",
    broken: { [lesson]: head + "\nA cafÃ©.\n" },
    fixed: { [lesson]: head + "\nA café.\n" },
    message:
      "8:6 a program has changed the character here to `Ã©` — Write `é`. Other letters of the file may have changed too.",
  },
  {
    name: "a character that a program has lost",
    broken: { [lesson]: head + "\nA caf\uFFFD.\n" },
    fixed: { [lesson]: head + "\nA café.\n" },
    message:
      "8:6 a program could not read the character that was here, and wrote `�` — Write the character again.",
  },
];
