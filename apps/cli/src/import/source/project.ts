/** Reads the settings of the tool that the notes were written for. Settings in JavaScript are searched, never run. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import ignore from "ignore";
import { readPrivacy } from "../privacy/settings-doubts.ts";
import { type Files, pathFrom } from "./files.ts";
import { mergedSettings } from "./merged-settings.ts";
import { asData, asText, asTexts, type Data, readYaml } from "./yaml.ts";

export type Tool = "mkdocs" | "docusaurus" | "obsidian" | "myst" | "quarto" | "jekyll" | "gitbook" | "marp";

const settingsFiles: Readonly<Record<string, Tool>> = {
  "mkdocs.yml": "mkdocs",
  "mkdocs.yaml": "mkdocs",
  "docusaurus.config.js": "docusaurus",
  "docusaurus.config.ts": "docusaurus",
  "docusaurus.config.mjs": "docusaurus",
  "_quarto.yml": "quarto",
  "_quarto.yaml": "quarto",
  "_toc.yml": "myst",
  "myst.yml": "myst",
  "_config.yml": "jekyll",
  "_config.yaml": "jekyll",
  "quartz.config.ts": "obsidian",
  ".gitbook.yaml": "gitbook",
  "SUMMARY.md": "gitbook",
  ".gitbook": "gitbook",
  ".obsidian": "obsidian",
};

const settingsIn = (folder: string) =>
  Object.keys(settingsFiles).find((name) => existsSync(join(folder, name)));

/** The nearest folder with settings, up to three levels above the notes and within their repository; or else the folder itself. */
export function findRoot(folder: string): string {
  for (let path = folder, level = 0; level <= 3; path = dirname(path), level++) {
    if (settingsIn(path)) return path;
    if (existsSync(join(path, ".git"))) break;
  }
  return folder;
}

export type Project = ReturnType<typeof readProject>;

export function readProject(root: string, files: Files) {
  const below = [...new Set([...files.paths].map((path) => path.split("/")[0]!))].filter((name) =>
    settingsIn(join(root, name)),
  );
  /** The folder with the settings, such as `docs` or `book` in a repository. */
  const home = !settingsIn(root) && below.length === 1 ? below[0]! : ".";
  const name = settingsIn(join(root, home)) ?? "";
  const tool = settingsFiles[name] ?? null;
  const text = (path: string) => files.text(posix.join(home, path)) ?? "";
  const yaml = (path: string): Data => {
    const { data, errorLine } = readYaml(text(path));
    if (errorLine === null) return data;
    throw new Error(
      `${join(root, home, path)}:${errorLine} is not valid YAML. Correct it: it may say which pages are private.`,
    );
  };
  const yamlIfAny = (path: string) => (files.paths.has(posix.join(home, path)) ? yaml(path) : null);
  const settings = /\.ya?ml$/.test(name) ? mergedSettings(name, yamlIfAny) : {};
  const config = tool === "myst" ? yaml("_config.yml") : settings;
  const usual =
    tool === "mkdocs" || tool === "docusaurus" ? "docs" : name === "quartz.config.ts" ? "content" : ".";
  const named = posix.join(home, asText(settings[tool === "gitbook" ? "root" : "docs_dir"]) || usual, ".");
  const content = [...files.paths].some((path) => path.startsWith(`${named}/`)) ? named : home;

  const matcher = (folder: string, patterns: readonly string[]) => {
    const rules = ignore().add(patterns.join("\n"));
    return (file: string) =>
      folder === "."
        ? rules.ignores(file)
        : file.startsWith(`${folder}/`) && rules.ignores(file.slice(folder.length + 1));
  };
  const inScript = /\.m?[jt]s$/.test(name)
    ? (text(name).match(/\b(?:ignorePatterns|exclude): *\[[^\]]*/g) ?? [])
    : [];
  const isExcluded = matcher(content, [
    ...["exclude_docs", "exclude_patterns"].flatMap((key) => asTexts(config[key])),
    ...asTexts(config["exclude"]).map((pattern) =>
      pattern.startsWith("*") ? pattern : posix.join("/", pattern),
    ),
    ...asTexts(asData(settings["project"])["exclude"]),
    ...[settings["plugins"]].flat().flatMap((plugin) => asTexts(asData(asData(plugin)["exclude"])["glob"])),
    ...[...inScript.join().matchAll(/["'](.+?)["']/g)].map(([, pattern]) => pattern!),
  ]);
  const gitignores = [...files.paths]
    .filter((path) => posix.basename(path) === ".gitignore")
    .map((path) => matcher(posix.dirname(path), [files.text(path) ?? ""]))
    .concat(gitignoresAbove(root));
  const render = asTexts(asData(settings["project"])["render"]);
  const isUnrendered = matcher(
    content,
    render.filter((pattern) => pattern.startsWith("!")).map((pattern) => pattern.slice(1)),
  );
  const chosen = render.filter((pattern) => !pattern.startsWith("!"));
  const isChosen = matcher(content, chosen.length > 0 ? chosen : ["*"]);
  const isListedDraft = matcher(content, [
    ...asTexts(settings["draft_docs"]),
    ...asTexts(asData(settings["website"])["drafts"]),
    ...Object.entries(asData(settings["collections"])).flatMap(([label, each]) =>
      asData(each)["output"] === false ? [`_${label}/`] : [],
    ),
  ]);
  const defaults = [
    ...[settings["defaults"] ?? []]
      .flat()
      .map(asData)
      .map(({ scope, values }) => {
        const path = asText(asData(scope)["path"]);
        const type = asText(asData(scope)["type"]);
        const pattern = path ? posix.join("/", path) : type && type !== "pages" ? `_${type}/` : "*";
        return { applies: matcher(home, [pattern]), values: asData(values) };
      }),
    ...[...files.paths]
      .filter((path) => /(?:^|\/)(?:_metadata|\.meta)\.ya?ml$/.test(path))
      .sort((a, b) => a.length - b.length)
      .map((path) => ({
        applies: matcher(posix.dirname(path), ["*"]),
        values: yaml(posix.relative(home, path)),
      })),
  ];
  return {
    root,
    tool,
    settings,
    home,
    /** The folder of the pages. */
    content,
    title: [
      settings["site_name"],
      ...[config, settings["website"], settings["book"]].map((each) => asData(each)["title"]),
    ]
      .map(asText)
      .find(Boolean),
    variables: tool === "quarto" ? yaml("_variables.yml") : {},
    keepsLineBreaks: name === ".obsidian" && !hasStrictLineBreaks(join(root, home, name, "app.json")),
    substitutions: {
      ...asData(asData(config["parse"])["myst_substitutions"]),
      ...asData(asData(asData(config["sphinx"])["config"])["myst_substitutions"]),
    },
    privacy: readPrivacy({
      root,
      files,
      tool,
      name,
      text: text(name),
      otherSites: otherSitesIn(root, files, [home, content]),
      config: { ...settings, ...config },
      content,
    }),
    /** Whether Quartz publishes only the notes that ask for it. */
    needsOptIn: /^[^/\n]*\bExplicitPublish\(/m.test(text(name)),
    macros: readMacros(files, config),
    /** The front matter that Jekyll and Quarto give to whole folders. Later entries win. */
    defaultsOf: (file: string) => defaults.filter(({ applies }) => applies(file)).map(({ values }) => values),
    isExcluded,
    isIgnoredByGit: (file: string) => gitignores.some((matches) => matches(file)),
    isDraft: (file: string) =>
      isListedDraft(file) || isUnrendered(file) || (chosen.length > 0 && !isChosen(file)),
  };
}

/** The settings files of sites below the root that are not the one whose settings the import follows. */
function otherSitesIn(root: string, { paths }: Files, own: readonly string[]): string[] {
  const folders = new Set(
    [...paths].flatMap((path) =>
      path
        .split("/")
        .slice(0, -1)
        .map((_, at, names) => names.slice(0, at + 1).join("/")),
    ),
  );
  return [...folders].flatMap((folder) => {
    const name = own.includes(folder) ? undefined : settingsIn(join(root, folder));
    // A site may have a table of contents in each folder.
    const isOwnContents =
      name === "SUMMARY.md" &&
      settingsIn(join(root, own[0]!)) !== undefined &&
      !existsSync(join(root, folder, "../book.toml"));
    return name === undefined || isOwnContents ? [] : [`${folder}/${name}`];
  });
}

/** Without this setting, Obsidian shows each line of a paragraph on its own. */
const hasStrictLineBreaks = (settings: string): boolean =>
  existsSync(settings) && /"strictLineBreaks"\s*:\s*true/.test(readFileSync(settings, "utf8"));

/** The rules of the repository around the notes. If they ignore the whole folder, the author has overruled them by naming it. */
function gitignoresAbove(root: string): ((file: string) => boolean)[] {
  const folders: string[] = [];
  for (let folder = root; !existsSync(join(folder, ".git")); folder = dirname(folder)) {
    if (folder === dirname(folder)) return [];
    folders.push(dirname(folder));
  }
  return folders.flatMap((folder) => {
    const path = join(folder, ".gitignore");
    const prefix = `${pathFrom(folder, root)}/`;
    const rules = ignore().add(existsSync(path) ? readFileSync(path, "utf8") : "");
    return rules.ignores(prefix) ? [] : [(file: string) => rules.ignores(prefix + file)];
  });
}

/** The macros in the configuration of MathJax, which is in the settings or in a script of the theme. */
function readMacros(files: Files, settings: Data): ReadonlyMap<string, string> {
  const scripts = [...files.paths].filter((path) =>
    /(?:^|\/)_(?:layouts|includes)\/.*\.html$|(?:^|\/)mathjax[\w-]*\.js$/.test(path),
  );
  const texts = [JSON.stringify(settings), ...scripts.map((path) => files.text(path) ?? "")];
  const lists = texts.flatMap((text) => text.match(/(?<=macros"?: ?\{)(?:"[^"]*"|'[^']*'|[^"'}])*/gi) ?? []);
  const entries = lists.join().matchAll(/([a-zA-Z]+)["']?\s*:\s*\[?\s*(["'])(.*?)\2/g);
  return new Map([...entries].map(([, name, , tex]) => [name!, tex!.replaceAll("\\\\", "\\")]));
}
