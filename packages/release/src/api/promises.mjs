// @ts-check
/** Compares the API with that of the latest release. It looks at names and members, and not at changes of their types. */
import { createRequire } from "node:module";
import { membersOf } from "./members.mjs";
import { readReports } from "./read-report.mjs";

/** @import { Symbol as TsSymbol } from "typescript" */
/** @import { Member } from "./members.mjs" */
/** @import { Exports } from "./read-report.mjs" */

/** @type {typeof import("typescript")} */
const ts = createRequire(import.meta.url)("typescript");

/**
 * The changes that break released programs, and the additions to the entry points for older programs.
 * @param {string} released The report of the release.
 * @param {string} report
 * @returns {string[]}
 */
export function brokenPromises(released, report) {
  const { checker, exports } = readReports([released, report]);
  const [before = new Map(), after = new Map()] = exports;
  const kept = [...before].flatMap(([path, { symbol }]) => {
    const current = after.get(path);
    return current ? [{ path, before: symbol, after: current.symbol }] : [];
  });
  const isOffered = offeredIn(checker, after);

  /** A member that many types share has one problem. @type {Map<unknown, string>} */
  const problems = new Map();
  for (const member of membersOf(checker, kept)) {
    const declaration = (member.after ?? member.before)?.declarations?.[0];
    const problem = memberProblem(member, isOffered);
    const key = declaration ?? member.path;
    if (problem !== null && !problems.has(key)) problems.set(key, problem);
  }
  return [...nameProblems(before, after), ...problems.values()];
}

const gone = (/** @type {string} */ path) => `${path} was released, but it is gone. Put it back.`;

/** @param {Exports} before @param {Exports} after */
function* nameProblems(before, after) {
  for (const [name, { isValue }] of before) {
    if (!after.has(name)) yield `${gone(name)} If you renamed it, export it \`as\` its released name.`;
    else if (isValue && !after.get(name)?.isValue)
      yield `${name} was released as a value, but now it is only a type. Export the value.`;
  }
  for (const [name, { isRecommended }] of after)
    if (!isRecommended && !before.has(name))
      yield `${name} is new in an entry point for older programs. Remove it from the frozen list in src/compatible of its package.`;
}

/**
 * Says whether a recommended entry point reaches a member. The search takes seconds, so it runs only if the path does not show the answer.
 * @param {import("typescript").TypeChecker} checker @param {Exports} exports
 */
function offeredIn(checker, exports) {
  const recommended = [...exports]
    .filter(([, { isRecommended }]) => isRecommended)
    .map(([path, { symbol }]) => ({ path, before: symbol, after: symbol }));
  const entryPointOf = (/** @type {string} */ path) => path.slice(0, path.indexOf("."));
  const entryPoints = new Set(recommended.map(({ path }) => entryPointOf(path)));
  /** @type {Set<unknown> | undefined} */
  let reached;
  return (/** @type {Member} */ { path, after }) => {
    if (entryPoints.has(entryPointOf(path))) return true;
    reached ??= new Set(
      [...membersOf(checker, recommended)].flatMap((each) => each.after?.declarations ?? []),
    );
    return after?.declarations === undefined || reached.has(after.declarations[0]);
  };
}

/** Members of an earlier release that the latest one lacks. */
const restored = ["simulation/parts.withAppearance(background).model"];

/** @param {Member} member @param {(member: Member) => boolean} isOffered */
function memberProblem(member, isOffered) {
  const { path, before, after, isConstructed } = member;
  if (after === undefined) return gone(path);
  if (before === undefined && !restored.includes(path) && !isOffered(member))
    return `${path} is new, and only the entry points for older programs reach it. Mark it /** @internal */, and expect callers that leave it out.`;
  if (isConstructed && isRequired(after) && !isRequired(before))
    return `${path} is required, but released programs leave it out. Make it optional.`;
  return null;
}

/** @param {TsSymbol | undefined} member */
const isRequired = (member) => member !== undefined && (member.flags & ts.SymbolFlags.Optional) === 0;
