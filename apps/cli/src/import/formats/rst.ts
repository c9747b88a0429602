/** Converts reStructuredText, and finds the words and figures that its page must have. */
import { posix } from "node:path";
import { mayHide } from "../privacy/words.ts";
import type { Converted, Reader } from "./converted.ts";
import { pandoc } from "./pandoc.ts";

/** A directive, label or comment whose first line fits `head`, with its indented lines. */
export const rstBlocks = (head: string): RegExp =>
  new RegExp(String.raw`^([ \t]*)\.\.(?:${head}).*((?:\n(?:[ \t]*\n)*\1[ \t]+\S.*)*)`, "gm");

const withoutText =
  "toctree|index|contents|literalinclude|raw|meta|role|default-role|highlight|sectnum|tabularcolumns|currentmodule|sectionauthor";
const withSetting = "image|figure|code|code-block|sourcecode|container|class|rst-class|cssclass";
/** The directives of Docutils, Sphinx and its usual extensions that hide nothing. */
const standard = new RegExp(
  `^(?:${withoutText}|${withSetting}|` +
    "admonition|attention|caution|danger|error|hint|important|note|tip|warning|seealso|topic|sidebar|rubric|epigraph|highlights|" +
    "pull-quote|compound|line-block|parsed-literal|math|(?:csv-|list-)?table|glossary|hlist|centered|version\\w+|deprecated|include|" +
    "doctest|testcode|testoutput|(?:py|c|cpp|js):\\w+|function|method|attribute|data|exception|module|option|envvar|describe|" +
    "(?:code-|group-)?tabs?|tab-set|tab-item|grid[\\w-]*|card|exercise|(?:prf:)?(?:theorem|lemma|definition|proof|example))$",
);
const comments = rstBlocks(String.raw` +(?![ _[|]|[\w:-]+ ?::)| *$(?=\n[ \t]+\S)`);
const listings = rstBlocks(" +(?:code|code-block|sourcecode)::");

export function convertRst(file: string, read: Reader): Converted {
  const expanded = (text: string): string =>
    text.replace(/^( *)\.\. +include:: *(\S+) *$(?!\n +:)/gm, (source, indent: string, name: string) => {
      const part = read(posix.join(posix.dirname(file), name));
      return part === null ? source : `${expanded(part).replace(/^(?=.)/gm, indent)}\n`;
    });
  const whole = withEntities(expanded(read(file)!));
  const visible = whole.replace(comments, "");
  const markup = visible.replace(listings, "");
  const label = /^ *\.\. +_([^:\n]+|\S+): *$/gm;
  const labels = [...markup.matchAll(label)].map(([, name]) => name!);
  // Pandoc takes a directive directly below a label for the address of that label.
  const { text, remarks } = pandoc(
    "rst",
    whole.replace(new RegExp(`${label.source}(?=\n *\\.\\. )`, "gm"), "$&\n"),
    labels,
  );
  const figures = [...markup.matchAll(/^ *\.\. +(?:figure|image):: *(.+)/gm)].map(([, name]) => name!.trim());
  // The title becomes front matter, without its label.
  const [, top] = /^\s*\.\. +_([\w:-]+): *\n/.exec(visible) ?? [];
  const labeled =
    top === undefined || text.includes(`{#${top}}`)
      ? text
      : text.replace(/^---\n[^]*?\n---\n/, `$&\n[]{#${top}}\n`);
  return {
    text: labeled,
    remarks,
    doubts: doubtsIn(markup),
    pictures: new Map(),
    original: { prose: proseOf(visible), figures },
  };
}

/** The standard includes of Docutils, such as `<isogrk1.txt>`, define substitutions with the names of HTML's entities. */
function withEntities(text: string): string {
  const own = text.replace(/^\.\. +include:: *<[\w-]+\.txt> *$/gm, "");
  if (own === text) return text;
  const names = [...new Set(own.match(/(?<=\|)[a-zA-Z]\w+(?=\|)/g))].filter(
    (name) => !own.includes(`.. |${name}|`),
  );
  return [own, ...names.map((name) => `.. |${name}| replace:: :entity:\`${name}\`\n`)].join("\n\n");
}

function doubtsIn(markup: string): string[] {
  const text = markup.replace(rstBlocks(" +toctree::"), "");
  const unknown = [...text.matchAll(/^ *\.\. +([\w:-]+?) ?::/gm)].find(([, name]) => !standard.test(name!));
  const suspect = [
    ...text.matchAll(/^ *(?::class:|\.\. +(?:container|(?:rst-)?class)::) +(.*)|^ *:(hidden|hide):/gm),
  ]
    .map(([, classes, option]) => classes ?? option!)
    .find(mayHide);
  const name = unknown?.[1] ?? suspect;
  return name === undefined ? [] : [`"${name}" may hide a part of it`];
}

const proseOf = (text: string): string =>
  text
    .replace(/\|([^|\n]+)\|(?! +\w+::)/g, (source) => (text.includes(`.. ${source}`) ? " " : source))
    .replace(rstBlocks(` +(?:[_|]|(?:${withoutText})::)`), "")
    .replace(new RegExp(String.raw`\.\. +(?:(?:${withSetting}) ?::.*|[\w:-]+ ?::)`, "g"), "")
    .replace(/^([ \t]*):(?:caption:|[\w -]+:(?!\S).*(?:\n\1[ \t]+\S.*)*)/gm, "")
    .replace(/:(?:ref|numref|eq|doc|download):`[^`<]*`|(?::[\w-]+)+:(?=`)|<[^<>]*>(?=`)|\{number\}/g, " ")
    .replace(/\[#[\w-]*\]|^ *\(?[ivx]+[.)] |^__ .*|\\[a-z]+/gim, " ");
