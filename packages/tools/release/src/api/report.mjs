// @ts-check
/**
 * The report of the public names and types. API Extractor numbers equal names in the order in which it meets their files, so a move
 * or one more `State` would change hundreds of its lines. This report names each declaration after an entry point instead.
 */
import { specifierOf } from "@lightcone/cli/entry-points";
import { readDeclared } from "./declared.mjs";
import { extract, namespaceOf } from "./extract.mjs";

/** @import { Declared } from "./declared.mjs" */

/** @typedef {{ name: string, file: string }} EntryPoint `file` has its declarations. */

/** @typedef {object} Section The part of the report for one entry point.
 * @property {string} title
 * @property {string} prefix It stands before the names that belong to this section.
 * @property {Declared["members"]} exports
 * @property {ReadonlySet<string>} values
 */

/** @typedef {Map<string, { section: Section, name: string }>} Homes Where each declaration stands, by its name in the extracted code. */

const header = `The public names and types of the package lightcone. \`npm run api\` writes this file.
A declaration without "export" cannot be imported, but an exported one refers to it.`;

/**
 * A declaration belongs to the first entry point that exports it or, if none does, to the first that reaches it.
 * @param {string} folder It has the declarations.
 * @param {readonly EntryPoint[]} entryPoints
 */
export function reportOf(folder, entryPoints) {
  // The root only repeats names of the others.
  const points = entryPoints.toSorted((a, b) => Number(a.name === ".") - Number(b.name === "."));
  const { code, values } = extract(
    folder,
    points.map(({ file }) => file),
  );
  const { imports, declared } = readDeclared(code);
  const sections = points.map(({ name }, i) => {
    const exports = declared.get(namespaceOf(i))?.members ?? [];
    if (exports.length === 0) throw new Error(`The entry point ${specifierOf(name)} exports nothing.`);
    const title = specifierOf(name);
    return { title, prefix: name === "." ? "lightcone" : name, exports, values: values[i] ?? new Set() };
  });
  /** @type {Homes} */
  const homes = new Map();
  for (const section of sections)
    for (const [name, id] of section.exports) if (!homes.has(id)) homes.set(id, { section, name });
  const texts = sections.map((section) => sectionText(section, declared, homes));
  return `${[header, ...imports, ...texts].join("\n\n")}\n`;
}

/**
 * @param {Section} section
 * @param {ReadonlyMap<string, Declared>} declared
 * @param {Homes} homes It gets the declarations that only this section and later ones reach.
 */
function sectionText(section, declared, homes) {
  const taken = new Set(section.exports.map(([name]) => name));
  /** @type {[name: string, id: string][]} */
  const reached = [];

  /** @param {string} id */
  function adopt(id) {
    const written = id.replace(/_\d+$/, "");
    let name = written;
    for (let count = 2; taken.has(name); count++) name = `${written}_${count}`;
    taken.add(name);
    reached.push([name, id]);
    homes.set(id, { section, name });
    return { section, name };
  }

  /** @param {string} id */
  function reference(id) {
    if (!declared.has(id)) return id; // it is imported from another package
    const home = homes.get(id) ?? adopt(id);
    return home.section === section ? home.name : `${home.section.prefix}.${home.name}`;
  }

  /** @param {string} name @param {string} id */
  function statements(name, id) {
    const { members, print } = /** @type {Declared} */ (declared.get(id));
    const ownName = `${section.prefix}.${name}`;
    if (members.length === 0) return print(reference, ownName);
    const lines = members.map(([member, target]) => `    export ${member} = ${reference(target)};\n`);
    return [`namespace ${ownName} {\n${lines.join("")}}`];
  }

  const exported = section.exports.flatMap(([name, id]) => {
    const home = homes.get(id);
    const isHere = declared.has(id) && home?.section === section && home.name === name;
    const keyword =
      declared.get(id)?.isValue && !section.values.has(name) ? "export (only as a type)" : "export";
    const texts = isHere ? statements(name, id) : [`${section.prefix}.${name} = ${reference(id)};`];
    return texts.map((text) => `${keyword} ${text}`);
  });
  const others = [];
  for (const [name, id] of reached) others.push({ name, texts: statements(name, id) }); // `reached` grows meanwhile
  const sorted = others.toSorted((a, b) => (a.name < b.name ? -1 : 1)).flatMap(({ texts }) => texts);
  return [`# ${section.title}\n`, ...exported, ...sorted].join("\n");
}
