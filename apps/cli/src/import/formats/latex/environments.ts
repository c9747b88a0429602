/** Judges environments by their definitions. Pandoc shows the content of every environment that it does not know. */
import { commandsIn } from "./syntax.ts";
import { layoutCommand, standardEnvironment } from "./vocabulary.ts";

const namesOf = (text: string, commands: string) =>
  commandsIn(text, commands, "om").map(({ values: [, name = ""] }) => name.trim());

/** `definitions` is a document with its style files. `isMacro` matters because `\begin{name}` runs `\name`. */
export function judgeEnvironments(definitions: string, isMacro: (name: string) => boolean) {
  const excluded = namesOf(definitions, "exclude(?:comment|version)");
  const included = namesOf(definitions, "include(?:comment|version)|specialcomment");
  const boxes = namesOf(
    definitions,
    "newtheorem|spnewtheorem|declaretheorem|newtcolorbox|newtcbtheorem|newmd(?:theorem)?env",
  );
  const opaque = namesOf(
    definitions,
    String.raw`(?:New|Renew|Declare|Provide)\w*Environ(?:ment)?|Newassociation`,
  );
  const own = commandsIn(definitions, "(?:re)?newenvironment", "moomm");
  const hooks = commandsIn(definitions, "(?:At|Before)BeginEnvironment", "mm");

  function isShown(name: string, outer: readonly string[] = []): boolean {
    if ([...excluded, ...opaque, ...outer].includes(name) || (isMacro(name) && isMacro(`end${name}`)))
      return false;
    const isAbout = ({ values }: (typeof own)[number]) => values[0] === name;
    const code = [...own, ...hooks]
      .filter(isAbout)
      .flatMap(({ values }) => values)
      .join(" ")
      .replace(/\$[^$]*\$/g, "");
    return (
      (standardEnvironment.test(name) || [...boxes, ...included].includes(name) || own.some(isAbout)) &&
      !/\\color\{white\}|phantom/.test(code) &&
      commandsIn(code, "[a-zA-Z@]+", "").every(
        ({ name: command }) =>
          layoutCommand.test(command) || isShown(command.replace(/^end/, ""), [...outer, name]),
      ) &&
      namesOf(code, "begin").every((inner) => isShown(inner, [...outer, name]))
    );
  }
  return {
    /** The environments that LaTeX skips, at least under some condition. */
    excluded: excluded.filter((name) => /^[\w-]+$/.test(name)),
    /** The environments in a text that may hide their content. */
    unknownIn: (text: string) => [...new Set(namesOf(text, "begin"))].filter((name) => !isShown(name)),
  };
}
