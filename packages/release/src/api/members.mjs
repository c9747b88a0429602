// @ts-check
/** Walks through two versions of a declaration side by side. It compares structures, so types may be renamed, split or inlined. */
import { createRequire } from "node:module";

/** @import { Symbol as TsSymbol, Type, TypeChecker, TypeReference } from "typescript" */

/** @type {typeof import("typescript")} */
const ts = createRequire(import.meta.url)("typescript");

/** @typedef {object} Member A field or method in at least one of the versions.
 * @property {string} path
 * @property {TsSymbol | undefined} before
 * @property {TsSymbol | undefined} after
 * @property {boolean} isConstructed Whether programs can make the object, because its type has a name or is that of an argument.
 */

/** @typedef {{ path: string, before: Type, after: Type, isConstructed: boolean, depth: number }} Pair */

/** A generic type can expand without end. */
const maxDepth = 10;

/**
 * The members that some declarations reach. Each pair of types is visited once, by its shortest path.
 * @param {TypeChecker} checker
 * @param {readonly { path: string, before: TsSymbol, after: TsSymbol }[]} declarations
 * @returns {Generator<Member>}
 */
export function* membersOf(checker, declarations) {
  const waiting = declarations.flatMap((declaration) => typesOf(checker, declaration));
  /** For each type before and after, whether programs construct it. @type {Map<Type, Map<Type, boolean>>} */
  const seen = new Map();
  for (const { path, isConstructed, depth, ...types } of waiting)
    for (const before of objectsIn(types.before)) {
      const after = closest(checker, before, objectsIn(types.after));
      if (after === undefined || depth > maxDepth) continue;
      const partners = seen.get(before) ?? new Map();
      if (partners.has(after) && (partners.get(after) || !isConstructed)) continue;
      seen.set(before, partners.set(after, isConstructed));
      const pair = { path, before, after, isConstructed, depth: depth + 1 };
      const members = isBuiltIn(before) ? [] : ownMembers(checker, pair);
      yield* members;
      waiting.push(...innerPairs(checker, pair, members));
    }
}

/**
 * @param {TypeChecker} checker
 * @param {{ path: string, before: TsSymbol, after: TsSymbol }} declaration
 * @returns {Pair[]}
 */
function typesOf(checker, { path, before, after }) {
  const meanings = [
    { flag: ts.SymbolFlags.Type, typeOf: checker.getDeclaredTypeOfSymbol, isConstructed: true },
    { flag: ts.SymbolFlags.Value, typeOf: checker.getTypeOfSymbol, isConstructed: false },
  ];
  return meanings
    .filter(({ flag }) => before.flags & flag && after.flags & flag)
    .map(({ typeOf, isConstructed }) => ({
      path,
      before: typeOf(before),
      after: typeOf(after),
      isConstructed,
      depth: 0,
    }));
}

/** @param {Type} type */
const objectsIn = (type) => (type.isUnion() ? type.types : [type]).filter(isObject);

/** @param {Type} type @returns {boolean} */
const isObject = (type) =>
  type.isIntersection() ? type.types.every(isObject) : (type.flags & ts.TypeFlags.Object) !== 0;

/** Whether the language declares something. @param {TsSymbol} symbol */
const isStandard = ({ declarations }) =>
  /\blib\b.*\.d\.ts$/.test(declarations?.[0]?.getSourceFile().fileName ?? "");

/** Of an array, a map or a promise, only the type arguments are ours. A tuple has no symbol. @param {Type} type */
const isBuiltIn = (type) =>
  (/** @type {TypeReference} */ (type).objectFlags & ts.ObjectFlags.Reference) !== 0 &&
  (type.symbol === undefined || isStandard(type.symbol));

/**
 * The alternative of a union that succeeds an earlier one. A member counts twice if its type is the same, as that of a tag is.
 * @param {TypeChecker} checker @param {Type} before @param {readonly Type[]} alternatives
 */
function closest(checker, before, alternatives) {
  if (alternatives.length <= 1) return alternatives[0];
  if (alternatives.includes(before)) return before;
  /** @param {Type} after */
  function similarity(after) {
    let sum = -after.getProperties().length / 1000;
    for (const member of before.getProperties()) {
      const successor = after.getProperty(member.name);
      if (successor === undefined) continue;
      sum += checker.getTypeOfSymbol(member) === checker.getTypeOfSymbol(successor) ? 2 : 1;
    }
    return sum;
  }
  const scores = alternatives.map(similarity);
  return alternatives[scores.indexOf(Math.max(...scores))];
}

/** @param {TypeChecker} checker @param {Pair} pair @returns {Member[]} */
function ownMembers(checker, { path, before, after, isConstructed }) {
  const old = publicMembers(checker, before);
  const current = publicMembers(checker, after);
  return [...new Set([...old.keys(), ...current.keys()])].map((name) => ({
    path: `${path}.${name}`,
    before: old.get(name),
    after: current.get(name),
    isConstructed: isConstructed && !((before.symbol?.flags ?? 0) & ts.SymbolFlags.Class), // only its constructor makes an instance
  }));
}

/** @param {TypeChecker} checker @param {Type} type */
const publicMembers = (checker, type) =>
  new Map(
    checker
      .getPropertiesOfType(type)
      .filter((member) => !isStandard(member))
      .filter(
        ({ valueDeclaration }) =>
          !valueDeclaration || !(ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.Private),
      )
      .map((member) => [checker.symbolToString(member), member]),
  );

/**
 * The types of members, elements, arguments and results.
 * @param {TypeChecker} checker @param {Pair} pair @param {readonly Member[]} members
 * @returns {Generator<Pair>}
 */
function* innerPairs(checker, pair, members) {
  const { path, before, after, depth } = pair;
  const typeOf = (/** @type {TsSymbol | undefined} */ symbol) => symbol && checker.getTypeOfSymbol(symbol);
  /** @param {string} path @param {Type | undefined} before @param {Type | undefined} after */
  const inner = (path, before, after, isConstructed = pair.isConstructed) =>
    before && after ? [{ path, before, after, isConstructed, depth }] : [];

  for (const member of members)
    yield* inner(member.path, typeOf(member.before), typeOf(member.after), member.isConstructed);
  const elements = elementsOf(checker, after);
  for (const [i, type] of elementsOf(checker, before).entries()) yield* inner(`${path}[]`, type, elements[i]);
  const signatures = signaturesOf(after);
  for (const [i, signature] of signaturesOf(before).entries()) {
    yield* inner(`${path}()`, signature.getReturnType(), signatures[i]?.getReturnType());
    for (const [j, parameter] of signature.parameters.entries())
      yield* inner(
        `${path}(${parameter.name})`,
        typeOf(parameter),
        typeOf(signatures[i]?.parameters[j]),
        true,
      );
  }
}

/** @param {TypeChecker} checker @param {Type} type */
const elementsOf = (checker, type) =>
  isBuiltIn(type)
    ? checker.getTypeArguments(/** @type {TypeReference} */ (type))
    : checker.getIndexInfosOfType(type).map((info) => info.type);

/** @param {Type} type */
const signaturesOf = (type) => [...type.getCallSignatures(), ...type.getConstructSignatures()];
