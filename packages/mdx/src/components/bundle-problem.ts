import type { Message } from "esbuild";
import type { CourseFolder } from "../files/course-folder.ts";
import type { LessonProblem } from "../model/ir.ts";
import { missingPackage, namespace } from "./course-files-plugin.ts";
import type { Place } from "./place.ts";

/** Turns a message of esbuild into a problem. `imports` has the place in the lesson for each line of the bundle's first module. */
export function bundleProblem(
  message: Message,
  folder: CourseFolder,
  imports: readonly Place[],
): LessonProblem {
  const { location, detail } = message;
  const place =
    location === null || location.file === "<stdin>"
      ? imports[(location?.line ?? 1) - 1]!
      : {
          file: folder.nameOf(location.file.replace(`${namespace}:`, "")),
          line: location.line,
          column: String(Buffer.from(location.lineText).subarray(0, location.column)).length + 1, // esbuild counts bytes
        };
  return { ...place, ...explain(message), ...(detail as Partial<LessonProblem> | undefined) };
}

function explain({ text, location, pluginName }: Message) {
  const [, missing] = /^Could not resolve "(.*)"$/.exec(text) ?? [];
  if (missing !== undefined) return missingPackage(missing);
  const [, file, name] = /^No matching export in "(?:.*[:/])?(.*)" for import "(.*)"$/.exec(text) ?? [];
  if (name === "default")
    return {
      message: `\`${file}\` has no default export`,
      hint: "Write `export default` before the component, or import its name in braces.",
    };
  const meant = location?.suggestion;
  if (name !== undefined)
    return {
      message: `\`${file}\` does not export \`${name}\``,
      hint: meant ? `Did you mean \`${meant}\`?` : "Export it there. Import a default export without braces.",
    };
  if (text.startsWith("Top-level await"))
    return {
      message: "a component cannot use `await` outside a function",
      hint: "Load the data in `useEffect`, or import a JSON file.",
    };
  const message = pluginName === "" ? `this cannot be read: ${text}` : text;
  if (location?.file.endsWith(".ts") && /<\/|\/>|^\s*<\w/.test(location.lineText))
    return { message, hint: "The name of a file with JSX must end in `.tsx`." };
  return {
    message,
    hint: meant ? `Write \`${meant}\` here.` : "Correct the code here, or just before this place.",
  };
}
