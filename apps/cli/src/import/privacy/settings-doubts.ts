/** The reasons to hold back pages that the settings of a site give. Settings in a programming language are searched, never run. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import ignore from "ignore";
import { type Files, pathFrom } from "../source/files.ts";
import type { Tool } from "../source/project.ts";
import { asData, asTexts, type Data } from "../source/yaml.ts";
import { hiddenNames, hiddenSelectors } from "./hidden-html.ts";
import { entriesIn, isOn, namesSolution, namesStaffOnly, solutionSwitchIn } from "./words.ts";

/** `reason` continues "a draft, because". */
export type Doubt = { readonly applies: (file: string) => boolean; readonly reason: string };

type Settings = {
  readonly root: string;
  readonly files: Files;
  readonly tool: Tool | null;
  /** The name and the text of the tool's main file of settings. */
  readonly name: string;
  readonly text: string;
  readonly config: Data;
  readonly content: string;
  /** The settings files of other sites among the notes. */
  readonly otherSites: readonly string[];
};

const everywhere = (reason: string): Doubt => ({ applies: () => true, reason });

export function readPrivacy(settings: Settings) {
  const { files, config } = settings;
  const others = otherSettings(settings.root, files);
  const sheets = [...files.paths].filter((path) => /(?<!\.min)\.s?css$/.test(path));
  const styles = [...sheets.map((path) => files.quietText(path) ?? ""), ...obsidianSnippets(settings.root)];
  const selectors = styles
    .flatMap(hiddenSelectors)
    .filter((selector) => namesSolution(selector) || namesStaffOnly(selector));
  return {
    doubts: [
      ...doubtsOfTool(settings),
      ...others.flatMap((other) => doubtsOfOtherTool(other).map(seenFrom(other, settings.root))),
      ...settings.otherSites.map(ofOtherSite),
    ],
    hiddenSelectors: selectors,
    /** The classes and kinds of boxes that a style sheet hides, at least in some places. */
    hiddenNames: new Set(styles.flatMap(hiddenNames)),
    hidesSolutions:
      solutionSwitchIn(config) !== undefined ||
      selectors.some(namesSolution) ||
      others.some(({ text }) => /^\s*hide_solutions\s*[=:]\s*true/im.test(text)),
    /** The tags of the cells that the tool removes from notebooks. */
    removedTags: entriesIn(config).flatMap(([key, value]) =>
      /remove.*tags/.test(key) ? asTexts(value) : [],
    ),
    usesReveal: [...files.paths].some(
      (path) =>
        /(?:^|\/)reveal(?:-md)?\.js(?:on)?(?:\/|$)/.test(path) ||
        (/(?:^|\/)(?:package\.json|index\.html)$/.test(path) &&
          /"reveal(?:-md|\.js)"|data-markdown/.test(files.quietText(path) ?? "")),
    ),
  };
}

function obsidianSnippets(root: string): string[] {
  const folder = join(root, ".obsidian/snippets");
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  return entries
    .filter((entry) => entry.isFile())
    .map(({ name }) => readFileSync(join(folder, name), "utf8"));
}

const ofOtherSite = (settings: string): Doubt => ({
  applies: (file) => file.startsWith(`${posix.dirname(settings)}/`),
  reason: `${settings} applies only if you import that folder by itself`,
});

/** The collections that Jekyll makes no pages of. Other pages may still list their entries. */
export function silentCollections(settings: Data): string[] {
  const { collections } = settings;
  const labels = Array.isArray(collections) ? asTexts(collections) : Object.keys(asData(collections));
  return labels.filter((label) => label !== "posts" && !isOn(asData(asData(collections)[label])["output"]));
}

function doubtsOfTool({ tool, name, text, config, content }: Settings): Doubt[] {
  const doubts: Doubt[] = [];
  const inContent = (file: string) => posix.relative(content, file);
  const unread = asTexts(config["unread"]);
  if (unread.length > 0)
    doubts.push(everywhere(`${name} takes settings from ${unread.join(", ")}, which cannot be read`));
  if (tool === "jekyll")
    for (const label of silentCollections(config))
      doubts.push({
        applies: (file) => `/${file}`.includes(`/_${label}/`),
        reason: `the collection "${label}" lacks "output: true", so Jekyll makes no pages of it`,
      });
  if (tool === "mkdocs") {
    doubts.push({
      applies: (file) => inContent(file).startsWith("templates/"),
      reason: 'MkDocs leaves out "templates"',
    });
    if (/^(?:exclude|draft)_docs: *!/m.test(text))
      doubts.push(everywhere(`${name} computes the list of private pages`));
  }
  const plugin = pluginsIn(config).find(mayRemovePages);
  if (plugin !== undefined)
    doubts.push(everywhere(`the plugin "${plugin[0]}" may hide pages or parts of them`));
  const [removal] = entriesIn(config).find(([key, value]) => /remove_code/.test(key) && isOn(value)) ?? [];
  if (removal !== undefined) doubts.push(everywhere(`the setting "${removal}" hides code or its output`));
  if (/\.m?[jt]s$/.test(name)) doubts.push(...doubtsOfScript(name, text, inContent));
  return doubts;
}

/** Each plugin, extension or filter with its options. */
const pluginsIn = (config: Data): (readonly [string, unknown])[] =>
  ["plugins", "filters", "hooks", "gems"]
    .flatMap((key) => [config[key] ?? []].flat())
    .flatMap((each) => Object.entries(typeof each === "string" ? { [each]: {} } : asData(each)));

function mayRemovePages([name, options]: readonly [string, unknown]): boolean {
  if (name === "exclude") return "regex" in asData(options); // the import follows its globs
  if (/exclude-search|hide-(?:toc|nav)/.test(name)) return false;
  return (
    namesStaffOnly(name) ||
    namesSolution(name) ||
    /exclu|hide|draft|publish|crypt|password|protect|file-filter|select-files|^assign$/.test(name)
  );
}

function doubtsOfScript(name: string, script: string, inContent: (file: string) => string): Doubt[] {
  const text = script.replace(/^\s*\/\/.*/gm, "");
  const lists = [...text.matchAll(/\b(include|exclude|ignorePatterns): *(\[[^\]]*\]|\S+)/g)];
  const computed = lists.find(([, , list]) => literalsIn(list!) === null);
  if (computed) return [everywhere(`${name} computes its "${computed[1]}"`)];
  const included = lists.flatMap(([, key, list]) => (key === "include" ? literalsIn(list!)! : []));
  if (included.length === 0) return [];
  const rules = ignore().add(included.flatMap(expandBraces).map((pattern) => posix.join("/", pattern)));
  const isIncluded = (path: string) => !path.startsWith("..") && rules.ignores(path);
  return [
    { applies: (file) => !isIncluded(inContent(file)), reason: `the "include" of ${name} does not list it` },
  ];
}

/** The texts of a list such as `["a", 'b']`; null if it contains anything else. */
function literalsIn(list: string): string[] | null {
  const literal = /(["'])(.*?)\1/g;
  const isPlain = /^\[[\s,ru]*\]$/.test(list.replace(literal, "").replace(/(?:#|\/\/).*/g, ""));
  return isPlain ? [...list.matchAll(literal)].map(([, , text]) => text!) : null;
}

/** Expands the first list such as `*.{md,mdx}`, which the patterns of Git lack. */
function expandBraces(pattern: string): string[] {
  const [, before, choices, after] = /^(.*?)\{([^{}]*)\}(.*)$/.exec(pattern) ?? [];
  return choices?.split(",").map((choice) => `${before}${choice}${after}`) ?? [pattern];
}

const otherNames = [
  ...["hugo", "config", "config/_default/hugo", "config/_default/config"].flatMap((stem) =>
    ["toml", "yaml", "yml"].map((type) => `${stem}.${type}`),
  ),
  ...[".vitepress/config", ".vuepress/config", "astro.config", "eleventy.config", ".eleventy"].flatMap(
    (stem) => ["js", "mjs", "ts", "mts"].map((type) => `${stem}.${type}`),
  ),
  ...[
    "conf.py",
    "pelicanconf.py",
    "_bookdown.yml",
    "_site.yml",
    "retype.yml",
    "docfx.json",
    ".eleventyignore",
    ".quartoignore",
  ],
];

type OtherSettings = { readonly name: string; readonly text: string };

/** The settings of tools that the import does not know: in the notes, one folder below, or up to three above. */
function otherSettings(root: string, { paths }: Files): OtherSettings[] {
  const folders = new Set(
    [...paths].filter((path) => path.includes("/")).map((path) => join(root, path.split("/")[0]!)),
  );
  for (let folder = root, level = 0; level <= 3; folder = dirname(folder), level++) {
    folders.add(folder);
    if (existsSync(join(folder, ".git"))) break;
  }
  return [...folders]
    .flatMap((folder) => otherNames.map((name) => join(folder, name)))
    .filter((path) => existsSync(path) && statSync(path).isFile() && statSync(path).size < 1_000_000)
    .map((path) => ({ name: pathFrom(root, path), text: readFileSync(path, "utf8") }));
}

/** Settings above the notes name a file by its path from their own folder. */
function seenFrom({ name }: OtherSettings, root: string): (doubt: Doubt) => Doubt {
  const [above] = /^(?:\.\.\/)*/.exec(name)!;
  const prefix = pathFrom(join(root, above), root);
  return ({ applies, reason }) => ({ applies: (file) => applies(posix.join(prefix, file)), reason });
}

const excluding =
  /^[^#\n/]*?\b(exclude_patterns|srcExclude|ignoreFiles|ignored_content|IGNORE_FILES|exclude(?:Files)?)["']?\s*[=:]\s*(\[[^\]]*\]|(?:\n\s*- .*)+|.*)/gm;
const mayExclude =
  /^[^#\n/]*?\b(cascade|include_patterns|includeFiles|rmd_files|pagePatterns|ignores\.add|exclude_patterns(?=\.| *\+=))\b/m;

function doubtsOfOtherTool({ name, text }: OtherSettings): Doubt[] {
  if (name.endsWith("ignore")) return [matching(text.split(/\r?\n/), `${name} excludes it`)];
  const [, unknown] = mayExclude.exec(text) ?? [];
  if (unknown !== undefined) return [everywhere(`"${unknown}" in ${name} may hide pages`)];
  return [...text.matchAll(excluding)].map(([, key, written = ""]) => {
    const items = written.trim().startsWith("- ")
      ? `[${written.replace(/- +["']?(.*?)["']? *$/gm, '"$1",')}]`
      : written.trim();
    const patterns = literalsIn(items);
    if (patterns === null) return everywhere(`"${key}" in ${name} may hide pages`);
    const reason = `"${key}" in ${name} excludes it`;
    // Hugo's patterns are regular expressions.
    return key === "ignoreFiles" ? containingWords(patterns, reason) : matching(patterns, reason);
  });
}

/** The folder to which the patterns refer is unknown, so they apply to every end of a path. */
function matching(patterns: readonly string[], reason: string): Doubt {
  const ends = patterns.flatMap(expandBraces).map((pattern) => pattern.replace(/^\.?\//, ""));
  const rules = ignore().add(
    ends.flatMap((pattern) => [pattern, pattern.replace(/^(?:content|src|docs|source)\//, "")]),
  );
  return {
    applies: (file) => file.split("/").some((_, at, names) => rules.ignores(names.slice(at).join("/"))),
    reason,
  };
}

/** A path that fits a simple regular expression contains all its words. An expression with alternatives may fit any path. */
function containingWords(patterns: readonly string[], reason: string): Doubt {
  const wordsOf = (pattern: string) =>
    /[|?[]/.test(pattern)
      ? []
      : (pattern.replace(/\\+[dws]|^\W*content\//g, " ").match(/[\p{L}\d_]+/gu) ?? []);
  return {
    applies: (file) => patterns.some((pattern) => wordsOf(pattern).every((word) => file.includes(word))),
    reason,
  };
}
