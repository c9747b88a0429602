/** Reads the opening fence of a listing, which is a code block that is not a cell: `go title="a.go" {2,4-6}`. */
import { nearest } from "../diagnostics/nearest.ts";

export type FenceWords = {
  readonly language: string | null;
  readonly title?: string;
  readonly caption?: string;
  /** The marked lines and ranges, such as `2` and `4-6`. All are in the block. */
  readonly marks: readonly string[];
  readonly ignored: readonly IgnoredWord[];
};

/** `reason` is the end of a sentence, after "because". */
export type IgnoredWord = { readonly word: string; readonly reason: string; readonly hint: string };

/** Pandoc and Quarto put braces around the language and its options, as in `{.python .numberLines}`. */
const inBraces = /^\{\s*\.?(?=[a-z][\w:+#-]*[\s,}])(.*)\}/i;
const languageName = /^\.?([\w+#-]+)(?![\w+#=-])/;
const quoted = String.raw`"(?:[^"\\]|\\.)*"|'[^']*'|“[^”]*”`;
const braces = String.raw`\{[^}]*\}`;
const words = new RegExp(
  [
    String.raw`[\w.:-]+=(?:${quoted}|${braces}|\[[^\]]*\]|[^\s{]*)`, // an option with its value
    quoted,
    braces,
    String.raw`\[[^\]]*\]`,
    String.raw`/[^/]*/\S*`,
    String.raw`showLineNumbers\{\d+\}`, // its number is not a mark
    String.raw`[^\s,][^\s,{]*`,
  ].join("|"),
  "g",
);

/** `info` is the text after the backticks. */
export function readFenceWords(info: string, code: string): FenceWords {
  const bare = info.trim().replace(inBraces, "$1 ");
  const [named = "", language] = languageName.exec(bare) ?? [];
  const lineCount = code === "" ? 0 : code.split("\n").length;
  const texts: { title?: string; caption?: string } = {};
  const marks: string[] = [];
  const ignored: IgnoredWord[] = [];
  for (const word of bare.slice(named.length).match(words) ?? []) {
    const [, name, written = ""] = /^(title|caption)=(.+)$/.exec(word) ?? [];
    if (name === "title" || name === "caption") {
      const text = written.replace(/^(["'])(.*)\1$|^“(.*)”$/, "$2$3");
      if (text.includes('"')) ignored.push({ word, ...adviseQuotes(name) });
      else if (name in texts)
        ignored.push({ word, reason: `the block already has a ${name}`, hint: "Remove it." });
      else texts[name] = text;
    } else if (/^\{\s*\d+(?:\s*-\s*\d+)?(?:[\s,]+\d+(?:\s*-\s*\d+)?)*[\s,]*\}$/.test(word)) {
      for (const [range, from, to = from] of word.matchAll(/(\d+)(?:\s*-\s*(\d+))?/g)) {
        const first = Math.max(Number(from), 1);
        const last = Math.min(Number(to), lineCount);
        if (first <= last) marks.push(first === last ? `${first}` : `${first}-${last}`);
        ignored.push(...checkRange(range, Number(from), Number(to), lineCount));
      }
    } else if (!word.startsWith("from=") || lineCount === 0) ignored.push({ word, ...advise(word) });
  }
  return { language: language?.toLowerCase() ?? null, ...texts, marks, ignored };
}

type Advice = Omit<IgnoredWord, "word">;

function checkRange(range: string, from: number, to: number, lineCount: number): IgnoredWord[] {
  const word = `{${range}}`;
  if (from > to) return [{ word, reason: "this range runs backward", hint: `Write \`${to}-${from}\`.` }];
  if (from >= 1 && to <= lineCount) return [];
  const hint = "Count the lines of the block from 1.";
  if (from === 0) return [{ word: "{0}", reason: "there is no line 0", hint }];
  const start = Math.max(from, lineCount + 1);
  return [
    {
      word: start === to ? `{${to}}` : `{${start}-${to}}`,
      reason: `the block has ${lineCount} ${lineCount === 1 ? "line" : "lines"}`,
      hint,
    },
  ];
}

const adviseQuotes = (name: string): Advice => ({
  reason: "its quotes cannot be read",
  hint: `Write \`${name}="..."\`, without other double quotes inside.`,
});

const marking = "To mark lines, write their numbers in braces: `{2,4-6}`.";

/** The options of other platforms. */
const foreignOptions: readonly (readonly [RegExp, Advice])[] = [
  [
    /^(?:file|from|src|include|source)=/i,
    {
      reason: "a code block cannot load a file",
      hint: 'Paste the code into the block, and name its file with `title="..."`.',
    },
  ],
  [
    /^[:.]?(?:(?:show|no|code)?-?line-?n(?:um|o)|number-?lines|start-?(?:from|line))|^=\d*$/i,
    { reason: "a code block has no line numbers", hint: `Remove it. ${marking}` },
  ],
  [
    /^(?:hl[_-]lines|highlight|emphasize|mark|ins|del|focus|lines)\b|^[{[]/i,
    { reason: "lines are marked in another way", hint: marking },
  ],
  [/^[/"']/, { reason: "a code block cannot mark words", hint: marking }],
  [
    /^(?:(?:file-?)?name|label)=|^:?[\w./-]+\.\w+$/i,
    { reason: "a code block is named by its title", hint: 'Write `title="..."`.' },
  ],
];

function advise(word: string): Advice {
  const known = foreignOptions.find(([pattern]) => pattern.test(word));
  if (known) return known[1];
  const meant = nearest(word.replace(/[=:"].*/, ""), ["title", "caption"]);
  return {
    reason: "a code block has no such option",
    hint: meant
      ? `Write \`${meant}="..."\`.`
      : 'Remove it. After its language, a block can have `title="..."`, `caption="..."` and marked lines, such as `{2,4-6}`.',
  };
}
