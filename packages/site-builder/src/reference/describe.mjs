// @ts-check
/** Describes one exported name: its signature, its comment, and its options or fields. */
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { ts } from "../cell-modules/compiler.mjs";
import { commentOf } from "./comments.mjs";

/**
 * @typedef {import("typescript").Node} Node
 * @typedef {import("typescript").Symbol} Symbol
 * @typedef {import("typescript").Type} Type
 * @typedef {import("typescript").TypeChecker} Checker
 * @typedef {import("../../../../apps/site/src/docs/model.ts").Item} Item
 * @typedef {import("../../../../apps/site/src/docs/model.ts").Member} Member
 * @typedef {Pick<Item, "kind" | "signature" | "members"> & { notes?: Node[] }} Shape `notes`: more nodes with comments
 */

const root = fileURLToPath(new URL("../../../..", import.meta.url));

/** A longer signature has one parameter on each line. */
const width = 80;

/**
 * @param {Checker} checker
 * @param {string} name
 * @param {Symbol} symbol
 * @returns {Omit<Item, "links" | "aliasOf">}
 */
export function describe(checker, name, symbol) {
  const declarations = symbol.declarations ?? [];
  const [first] = declarations;
  if (first === undefined) throw new Error(`The exported name ${name} has no declaration.`);
  const { notes = [], ...shape } = shapeOf(checker, name, symbol, first);
  const comments = [...declarations, ...notes].map(commentOf);
  return {
    name,
    ...shape,
    comment: [...new Set(comments.map(({ text }) => text))].filter(Boolean).join("\n\n"),
    examples: comments.flatMap(({ examples }) => examples),
    file: fileOf(first),
    line: first.getSourceFile().getLineAndCharacterOfPosition(first.getStart()).line + 1,
  };
}

/** @param {Checker} checker @param {string} name @param {Symbol} symbol @param {Node} declaration @returns {Shape} */
function shapeOf(checker, name, symbol, declaration) {
  if (ts.isTypeAliasDeclaration(declaration) || ts.isInterfaceDeclaration(declaration)) {
    const head = `type ${name}${typeParametersOf(declaration)} =`;
    const body = ts.isTypeAliasDeclaration(declaration) ? declaration.type : null;
    const members =
      body === null || isRecord(body) ? membersOf(checker, checker.getDeclaredTypeOfSymbol(symbol)) : [];
    if (body === null) return { kind: "type", signature: `${head} { … }`, members };
    const written = members.length > 0 ? ` ${outline(body)}` : withoutReadonly(body.getFullText());
    return { kind: "type", signature: head + written, members };
  }
  if (ts.isClassDeclaration(declaration)) {
    const parents = declaration.heritageClauses?.map((clause) => ` ${clause.getText()}`).join("") ?? "";
    const signature = `class ${name}${typeParametersOf(declaration)}${parents}`;
    return { kind: "class", signature, members: membersOf(checker, checker.getDeclaredTypeOfSymbol(symbol)) };
  }
  const type = checker.getTypeOfSymbol(symbol);
  if (ts.isSourceFile(declaration)) {
    // The compiler would write the type of `export * as name` with the file's path on this machine.
    const names = type.getProperties().map((each) => each.name);
    return { kind: "constant", signature: `const ${name}: { ${names.join(", ")} }`, members: [] };
  }
  const calls = type.getCallSignatures();
  if (calls.length === 0) {
    const written = ts.isVariableDeclaration(declaration) ? declaration.type : undefined;
    const value = ts.isVariableDeclaration(declaration) ? plainValue(declaration.initializer) : null;
    const typed =
      written || value === null ? `: ${written ? inLine(written) : checker.typeToString(type)}` : "";
    const signature = `const ${name}${typed}${value === null ? "" : ` = ${value}`}`;
    return { kind: "constant", signature, members: [] };
  }
  const options = calls.flatMap((call) => optionsOf(checker, call));
  return {
    kind: "function",
    signature: calls.map((call) => signatureOf(checker, name, call)).join("\n"),
    members: options.filter(
      (option, place) => options.findIndex((each) => each.name === option.name) === place,
    ),
    // `const { judge } = ...` has its comment at the field that it takes.
    notes: ts.isBindingElement(declaration)
      ? (checker.getTypeAtLocation(declaration.parent).getProperty(name)?.declarations ?? [])
      : [],
  };
}

/** The code of a short literal without functions, such as a protocol's standard options. @param {Node | undefined} value */
function plainValue(value) {
  const code = value?.getText().replace(/ as const$/, "") ?? "";
  return /^[{["\d]/.test(code) && !/=>|\) \{/.test(code) && code.split("\n").length <= 25 ? code : null;
}

/** @param {Checker} checker @param {string} name @param {import("typescript").Signature} call */
function signatureOf(checker, name, call) {
  const declaration = call.getDeclaration();
  const parameters = declaration.parameters.map((parameter) => {
    const label = ts.isIdentifier(parameter.name) ? parameter.name.text : labelOf(parameter);
    const type = parameter.type ? outline(parameter.type, parameter) : typeText(checker, parameter);
    const preset = parameter.initializer && inLine(parameter.initializer);
    const isShown = preset !== undefined && preset.length < 30 && !/^(?:\{\}|null)$/.test(preset);
    const mark = !isShown && checker.isOptionalParameter(parameter) ? "?" : "";
    return `${parameter.dotDotDotToken ? "..." : ""}${label}${mark}: ${type}${isShown ? ` = ${preset}` : ""}`;
  });
  const result = declaration.type
    ? inLine(declaration.type)
    : withoutReadonly(checker.typeToString(call.getReturnType()));
  const head = `function ${name}${typeParametersOf(declaration)}`;
  const line = `${head}(${parameters.join(", ")}): ${result}`;
  const isShort = line.length <= width || parameters.length === 0;
  return isShort ? line : `${head}(\n${parameters.map((each) => `  ${each},\n`).join("")}): ${result}`;
}

/** A name for a parameter that the function takes apart. @param {import("typescript").ParameterDeclaration} parameter */
function labelOf(parameter) {
  if (isOptions(parameter)) return "options";
  const type = /^\w+/.exec(parameter.type?.getText() ?? "")?.[0] ?? "";
  return /^(?:|Pick|Partial|Omit|Readonly|readonly)$/.test(type)
    ? inLine(parameter.name)
    : type.replace(/^./, (letter) => letter.toLowerCase());
}

/** @param {import("typescript").ParameterDeclaration} parameter */
const isOptions = ({ type, name }) =>
  type === undefined
    ? ts.isObjectBindingPattern(name)
    : /Options\b|^Partial</.test(type.getText()) || name.getText() === "options" || hasLiteral(type);

/** The fields of the parameters that are options. @param {Checker} checker @param {import("typescript").Signature} call */
function optionsOf(checker, call) {
  return call.getDeclaration().parameters.flatMap((parameter) => {
    const { name } = parameter;
    const type = parameter.type?.getText() ?? "";
    const isSettings = ts.isObjectBindingPattern(name) && !/^(?:Pick<)?(?:State|Stream|Log|Run)\b/.test(type);
    if (
      /=>/.test(type.split("{")[0] ?? "") ||
      (!isOptions(parameter) && !isSettings && !/^When\b/.test(type))
    )
      return [];
    const presets = new Map(
      (ts.isObjectBindingPattern(name) ? name.elements : []).map((element) => [
        (element.propertyName ?? element.name).getText(),
        element.initializer ? inLine(element.initializer) : null,
      ]),
    );
    const members = membersOf(checker, checker.getTypeAtLocation(parameter.type ?? parameter));
    return members.map((member) => ({ ...member, preset: presets.get(member.name) ?? null }));
  });
}

/** The public fields of a type. A field that only some alternatives have is optional. @param {Checker} checker @param {Type} type */
function membersOf(checker, type) {
  const alternatives = (type.isUnion() ? type.types : [type]).filter(
    ({ flags }) => flags & ts.TypeFlags.StructuredType,
  );
  /** @type {Map<string, Member>} */
  const members = new Map();
  for (const field of alternatives.flatMap((each) => checker.getPropertiesOfType(each))) {
    const declaration = field.declarations?.[0];
    if (declaration === undefined || fileOf(declaration) === "") continue;
    const isHidden =
      ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier;
    if (isHidden || !/^[\w$]+$/.test(field.name) || field.name.startsWith("__") || members.has(field.name))
      continue;
    const written = fieldType(checker, field, declaration);
    if (written === "never") continue;
    members.set(field.name, {
      name: field.name,
      type: written,
      isOptional:
        (field.flags & ts.SymbolFlags.Optional) !== 0 ||
        !alternatives.every((each) => each.getProperty(field.name)),
      preset: null,
      comment: commentOf(declaration).text,
      file: fileOf(declaration),
    });
  }
  return [...members.values()];
}

/** @param {Checker} checker @param {Symbol} field @param {Node} declaration */
function fieldType(checker, field, declaration) {
  if ((ts.isMethodSignature(declaration) || ts.isMethodDeclaration(declaration)) && declaration.type)
    return `${typeParametersOf(declaration)}(${declaration.parameters.map(inLine).join(", ")}) => ${inLine(declaration.type)}`;
  const { type } = /** @type {{ type?: Node }} */ (declaration);
  return type
    ? inLine(type)
    : checker.typeToString(checker.getTypeOfSymbol(field)).replace(/ \| undefined$/, "");
}

/** @param {Checker} checker @param {Node} node */
const typeText = (checker, node) =>
  ts.isParameter(node) && ts.isObjectBindingPattern(node.name)
    ? "{ … }"
    : checker.typeToString(checker.getTypeAtLocation(node));

/** Whether a type is a record with named fields, or an intersection with one. @param {Node} type @returns {boolean} */
const isRecord = (type) =>
  ts.isTypeLiteralNode(type) ||
  ts.isIntersectionTypeNode(type) ||
  /^(?:Partial|Pick|Omit)</.test(type.getText());

/** @param {Node} type */
const hasLiteral = (type) =>
  (ts.isIntersectionTypeNode(type) ? [...type.types] : [type]).some(ts.isTypeLiteralNode);

/**
 * A type without the fields that are listed below it.
 * @param {Node} type
 * @param {import("typescript").ParameterDeclaration} [parameter]
 * @returns {string}
 */
function outline(type, parameter) {
  if (ts.isIntersectionTypeNode(type)) return type.types.map((part) => outline(part, parameter)).join(" & ");
  const text = inLine(type);
  return ts.isTypeLiteralNode(type) && (parameter === undefined || text.length > 40) ? "{ … }" : text;
}

/** @param {{ typeParameters?: readonly Node[] | undefined }} declaration */
const typeParametersOf = ({ typeParameters }) =>
  typeParameters
    ? `<${typeParameters.map((each) => inLine(each).replace(/ extends .*?(?= = |$)/, "")).join(", ")}>`
    : "";

/** Nearly every field is read-only, so the word would only hide the names. @param {string} code */
const withoutReadonly = (code) => code.replace(/\breadonly (?=[\w$]+\??:)/g, "");

/** The code of a node in one line, without comments. @param {Node} node */
const inLine = (node) =>
  withoutReadonly(node.getText())
    .replace(/\/\*\*[^]*?\*\/|(?<=\s)\/\/.*/g, "")
    .replace(/\s+/g, " ")
    .replace(/(?<=[(<[]) |,? (?=[)\]])|[;,](?= \})|^\| /g, "");

/** @param {Node} node */
function fileOf(node) {
  const path = relative(root, node.getSourceFile().fileName).split(sep).join("/");
  return path.startsWith("packages/") ? path : "";
}
