/** The imports of components in a lesson's text. */
import { visit } from "unist-util-visit";
import { allElements } from "../text/element-names.ts";
import type { LessonProblem } from "../model/ir.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import type { ComponentImport } from "../model/components.ts";

type CodeBlock = Extract<TreeNode, { type: "mdxjsEsm" }>;
type Module = NonNullable<NonNullable<CodeBlock["data"]>["estree"]>;
export type Statement = Module["body"][number];
type Import = Extract<Statement, { type: "ImportDeclaration" }>;

/** Whether a statement imports a file by its path, and not a package. */
export const importsFile = (statement: Statement): boolean =>
  statement.type === "ImportDeclaration" && /^\.\.?\//.test(String(statement.source.value));

/** The blocks of imports and exports. They may also be between the tags of an element. */
export function codeBlocksOf(tree: Tree): readonly CodeBlock[] {
  const blocks: CodeBlock[] = [];
  visit(tree, "mdxjsEsm", (node) => void (node.data?.estree && blocks.push(node)));
  return blocks;
}

const modulesOf = (tree: Tree): readonly Module[] => codeBlocksOf(tree).map(({ data }) => data!.estree!);

const importsOf = (tree: Tree): readonly Import[] =>
  modulesOf(tree).flatMap(({ body }) => body.filter((statement) => statement.type === "ImportDeclaration"));

/** The names of all imports, including wrong ones. */
export const importedNames = (tree: Tree): readonly string[] =>
  importsOf(tree).flatMap(({ specifiers }) => specifiers.map(({ local }) => local.name));

/** Removes the imports of files. The page then takes their components from the same table as all other elements. */
export function removeImports(tree: Tree): void {
  for (const module of modulesOf(tree)) module.body = module.body.filter((part) => !importsFile(part));
}

export function readImports(tree: Tree, file: string) {
  const problems: LessonProblem[] = [];
  const imports = importsOf(tree)
    .filter(importsFile)
    .map(({ source: { value }, specifiers, loc }): ComponentImport => {
      const source = String(value);
      const position = { line: loc!.start.line, column: loc!.start.column + 1 };
      const names = specifiers.flatMap((specifier) => {
        const words = complaintAbout(specifier, source);
        if (words !== null) problems.push({ file, ...position, ...words });
        return words === null ? [{ local: specifier.local.name, exported: exportedName(specifier) }] : [];
      });
      return { source, names, position };
    });
  return { imports, problems };
}

type Specifier = Import["specifiers"][number];

function exportedName(specifier: Specifier): string {
  if (specifier.type !== "ImportSpecifier") return "default";
  return "name" in specifier.imported ? specifier.imported.name : String(specifier.imported.value);
}

function complaintAbout({ type, local: { name } }: Specifier, source: string) {
  if (/\.(?:png|jpe?g|svg|gif|webp|avif)$/i.test(source))
    return {
      message: "a lesson does not import its pictures",
      hint: `Write \`![What the picture shows](${source})\`.`,
    };
  if (type === "ImportNamespaceSpecifier")
    return {
      message: "a lesson imports each component by its name",
      hint: `Write \`import { Name } from "${source}"\`.`,
    };
  if (!/^[A-Z]/.test(name))
    return {
      message: `a lesson can import only components, and \`${name}\` is not the name of one`,
      hint: "Begin the name with a capital letter. Import other values in a component or in a cell.",
    };
  if (name === "Cell" || allElements.includes(name))
    return {
      message: `lessons already have an element \`${name}\``,
      hint: `Import yours under another name, such as \`My${name}\`.`,
    };
  return null;
}
