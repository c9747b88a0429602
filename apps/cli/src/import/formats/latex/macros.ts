/** Expands the author's macros, so that the rules about hidden and lost text see what a macro stands for. */
import { readArguments } from "./syntax.ts";

type Macro = { readonly body: string; readonly count: number; readonly fallback?: string | undefined };

const mostExpansions = 200_000;
const mostCharacters = 20_000_000;
const defining = /^(?:(?:new|renew|provide)command|\w+(?:Robust|Document)Command|g?def|let)$/;
/** Authors define these again to change their look, which a page does not keep. */
const structure =
  /^(?:(?:sub)*(?:section|paragraph)|chapter|part|maketitle|title|author|caption|item|label|cite|(?:eq)?ref|begin|end|par)$/;

/** `macro` is null if its arguments are more than plain groups, for example if they have delimiters. */
function readDefinition(command: string, text: string, start: number) {
  const [head, name] =
    /^\*?\s*(?:\{\s*\\([a-zA-Z@]+)\s*\}|\\([a-zA-Z@]+))/
      .exec(text.slice(start, start + 200))
      ?.filter(Boolean) ?? [];
  if (name === undefined) return null;
  const after = start + head!.length;
  if (command.endsWith("DocumentCommand")) {
    const {
      values: [shape = "", body = ""],
      end,
    } = readArguments(text, after, "mm");
    return {
      name,
      end,
      macro: /^[m+\s]*$/.test(shape) ? { body, count: shape.split("m").length - 1 } : null,
    };
  }
  const [parameters] = /^\s*=|^ *(?:#\d)*/.exec(text.slice(after, after + 40))!;
  const isDef = command.endsWith("def");
  const { values, end } = readArguments(text, after + parameters.length, isDef ? "g" : "oom");
  const body = values.at(-1);
  if (body === undefined) return { name, end, macro: null };
  const count = isDef ? parameters.trim().length / 2 : Math.min(9, Number(values[0]) || 0);
  return { name, end, macro: { body, count, fallback: isDef ? undefined : values[1] } };
}

/** `expand` removes definitions from a text, and remembers them for later texts. */
export function macroExpander() {
  const macros = new Map<string, Macro>();
  const contested = new Set<string>();
  /** The macros that were used although their definition is unreadable or depends on a condition. */
  const undecided = new Set<string>();
  let expansions = 0;
  let characters = 0;

  function define(command: string, name: string, macro: Macro | null, isConditional: boolean) {
    const earlier = macros.get(name);
    if (structure.test(name)) {
      if (macro !== null && name !== "label" && dropsArgument(macro)) contested.add(name);
      return;
    }
    if (earlier && command === "providecommand") return;
    // A definition ends with its group, after which the earlier one may hide its arguments again.
    const mayRevert = isConditional || (earlier !== undefined && dropsArgument(earlier));
    if (macro === null || (mayRevert && earlier && visibilityOf(earlier) !== visibilityOf(macro)))
      contested.add(name);
    if (macro === null) macros.delete(name);
    else macros.set(name, (command === "let" && macros.get(macro.body.slice(1))) || macro);
  }

  /** `active` are the macros whose bodies are being expanded. They are not expanded again, which ends all cycles. */
  function expand(text: string, active: readonly string[] = []): string {
    const token = /\\([a-zA-Z@]+|[^])/g;
    const pieces: string[] = [];
    let from = 0;
    let hasConditions = false;
    for (let found; (found = token.exec(text));) {
      const name = found[1]!;
      hasConditions ||= /^(?:@?if(?!f$)|If|DeclareOption|mode$)/.test(name);
      if (contested.has(name)) undecided.add(name);
      const definition = defining.test(name) ? readDefinition(name, text, token.lastIndex) : null;
      const macro = active.includes(name) ? undefined : macros.get(name);
      if (definition === null && macro === undefined) continue;
      pieces.push(text.slice(from, found.index));
      if (definition) {
        define(name, definition.name, definition.macro, hasConditions);
        from = definition.end;
      } else {
        const use = apply(name, macro!, text, token.lastIndex, active);
        pieces.push(use.text);
        from = use.end;
      }
      token.lastIndex = from;
    }
    return joinTokens([...pieces, text.slice(from)]);
  }

  /** Whether a text has a command, or a macro whose body has it. */
  const uses = (text: string, name: string) =>
    commandNames(text).some(
      (each) => each === name || commandNames(macros.get(each)?.body ?? "").includes(name),
    );

  function apply(
    name: string,
    { body, count, fallback }: Macro,
    text: string,
    start: number,
    active: readonly string[],
  ) {
    const { values, end } = readArguments(
      text,
      start,
      (fallback === undefined ? "" : "o").padEnd(count, "m"),
    );
    const argument = (digit: string) => {
      const value = values[Number(digit) - 1] ?? fallback ?? "";
      return uses(value, name) ? expand(value, active) : value;
    };
    const filled = joinTokens(
      body
        .split(/(?<!\\)#([#\d])/)
        .map((piece, at) => (at % 2 === 0 || piece === "#" ? piece : argument(piece))),
    );
    characters += filled.length;
    if (++expansions > mostExpansions || characters > mostCharacters)
      throw new Error(`its macros grow without end, at \\${name}. Simplify them.`);
    // A body may end with a macro whose arguments follow in the text.
    const [tail = ""] = /\\[a-zA-Z@]+\s*$/.exec(filled) ?? [];
    const more = readArguments(text, end, "m".repeat(macros.get(tail.trim().slice(1))?.count ?? 0)).end;
    const result = expand(filled + text.slice(end, more), [...active, name]);
    return { text: result.replace(/\\xspace\b/g, "{}"), end: more };
  }
  return { expand, undecided, has: (name: string) => macros.has(name) };
}

const commandNames = (text: string): string[] => text.match(/(?<=\\)[a-zA-Z@]+/g) ?? [];

const dropsArgument = ({ body, count }: Macro): boolean =>
  (count > 0 && !body.includes("#")) || body.includes("\\@gobble");

/** Two definitions that agree in this show the same arguments. */
const visibilityOf = ({ body }: Macro): string =>
  [body.trim() === "", ...new Set(body.match(/#\d|\\if\w*|white|phantom/g))].sort().join();

/** A command must not grow together with the letters after it. */
const joinTokens = (pieces: readonly string[]): string =>
  pieces
    .filter(Boolean)
    .map((piece, at, all) =>
      /^[a-zA-Z]/.test(piece) && /\\[a-zA-Z]+$/.test(all[at - 1] ?? "") ? ` ${piece}` : piece,
    )
    .join("");
