/** Describes one exported name: its signature, its comment, and its options or fields. */
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type {
  Node,
  Symbol as TsSymbol,
  Type,
  TypeChecker as Checker,
  Signature,
  ParameterDeclaration,
} from "typescript";
import { ts } from "../cell-modules/compiler.ts";
import { commentOf } from "./comments.ts";
import type { Item, Member } from "./model.ts";

/** `notes`: more nodes with comments */
type Shape = Pick<Item, "kind" | "signature" | "members"> & { notes?: Node[] };

const root = fileURLToPath(new URL("../../../..", import.meta.url));

/** A longer signature has one parameter on each line. */
const width = 80;

export function describe(checker: Checker, name: string, symbol: TsSymbol): Omit<Item, "links"> {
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

function shapeOf(checker: Checker, name: string, symbol: TsSymbol, declaration: Node): Shape {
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

/** The code of a short literal without functions, such as a protocol's standard options. */
function plainValue(value: Node | undefined) {
  const code = value?.getText().replace(/ as const$/, "") ?? "";
  return /^[{["\d]/.test(code) && !/=>|\) \{/.test(code) && code.split("\n").length <= 25 ? code : null;
}

function signatureOf(checker: Checker, name: string, call: Signature) {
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

/** A name for a parameter that the function takes apart. */
function labelOf(parameter: ParameterDeclaration) {
  if (isOptions(parameter)) return "options";
  const type = /^\w+/.exec(parameter.type?.getText() ?? "")?.[0] ?? "";
  return /^(?:|Pick|Partial|Omit|Readonly|readonly)$/.test(type)
    ? inLine(parameter.name)
    : type.replace(/^./, (letter) => letter.toLowerCase());
}

const isOptions = ({ type, name }: ParameterDeclaration) =>
  type === undefined
    ? ts.isObjectBindingPattern(name)
    : /Options\b|^Partial</.test(type.getText()) || name.getText() === "options" || hasLiteral(type);

/** The fields of the parameters that are options. */
function optionsOf(checker: Checker, call: Signature) {
  return call.getDeclaration().parameters.flatMap((parameter) => {
    const name = patternInBody(parameter) ?? parameter.name;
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

/**
 * The pattern with which a function takes a parameter apart after checking it. It has the defaults, as in
 * `const { periodMs = 200 } = checkedOptions("ping", options, …)`. Rules are checked by a statement of their own.
 */
function patternInBody({ name, parent }: ReturnType<Signature["getDeclaration"]>["parameters"][number]) {
  const body = "body" in parent ? parent.body : undefined;
  if (body === undefined || !ts.isBlock(body)) return undefined;
  const isCheck = (check: string, value: Node | undefined) =>
    value !== undefined &&
    ts.isCallExpression(value) &&
    value.expression.getText() === check &&
    value.arguments[1]?.getText() === name.getText();
  const areRules = body.statements
    .filter(ts.isExpressionStatement)
    .some(({ expression }) => isCheck("checkRules", expression));
  const isChecked = (value: Node | undefined) =>
    isCheck("checkedOptions", value) || (areRules && value?.getText() === name.getText());
  return body.statements
    .filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations)
    .find(({ initializer }) => isChecked(initializer))?.name;
}

/** The public fields of a type. A field that only some alternatives have is optional. */
function membersOf(checker: Checker, type: Type) {
  const alternatives = (type.isUnion() ? type.types : [type]).filter(
    ({ flags }) => flags & ts.TypeFlags.StructuredType,
  );
  const members = new Map<string, Member>();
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

function fieldType(checker: Checker, field: TsSymbol, declaration: Node) {
  if ((ts.isMethodSignature(declaration) || ts.isMethodDeclaration(declaration)) && declaration.type)
    return `${typeParametersOf(declaration)}(${declaration.parameters.map(inLine).join(", ")}) => ${inLine(declaration.type)}`;
  const { type } = declaration as { type?: Node };
  return type
    ? inLine(type)
    : checker.typeToString(checker.getTypeOfSymbol(field)).replace(/ \| undefined$/, "");
}

const typeText = (checker: Checker, node: Node) =>
  ts.isParameter(node) && ts.isObjectBindingPattern(node.name)
    ? "{ … }"
    : checker.typeToString(checker.getTypeAtLocation(node));

/** Whether a type is a record with named fields, or an intersection with one. */
const isRecord = (type: Node): boolean =>
  ts.isTypeLiteralNode(type) ||
  ts.isIntersectionTypeNode(type) ||
  /^(?:Partial|Pick|Omit)</.test(type.getText());

const hasLiteral = (type: Node) =>
  (ts.isIntersectionTypeNode(type) ? [...type.types] : [type]).some(ts.isTypeLiteralNode);

/** A type without the fields that are listed below it. */
function outline(type: Node, parameter?: ParameterDeclaration): string {
  if (ts.isIntersectionTypeNode(type)) return type.types.map((part) => outline(part, parameter)).join(" & ");
  const text = inLine(type);
  return ts.isTypeLiteralNode(type) && (parameter === undefined || text.length > 40) ? "{ … }" : text;
}

const typeParametersOf = ({ typeParameters }: { typeParameters?: readonly Node[] | undefined }) =>
  typeParameters
    ? `<${typeParameters.map((each) => inLine(each).replace(/ extends .*?(?= = |$)/, "")).join(", ")}>`
    : "";

/** Nearly every field is read-only, so the word would only hide the names. */
const withoutReadonly = (code: string) => code.replace(/\breadonly (?=[\w$]+\??:)/g, "");

/** The code of a node in one line, without comments. */
const inLine = (node: Node) =>
  withoutReadonly(node.getText())
    .replace(/\/\*\*[^]*?\*\/|(?<=\s)\/\/.*/g, "")
    .replace(/\s+/g, " ")
    .replace(/(?<=[(<[]) |,? (?=[)\]])|[;,](?= \})|^\| /g, "");

function fileOf(node: Node) {
  const path = relative(root, node.getSourceFile().fileName).split(sep).join("/");
  return path.startsWith("packages/") ? path : "";
}
