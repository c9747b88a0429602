/**
 * Compiles JavaScript for the simulator, and keeps its lines. Async functions become generators, which `web/compiled.ts` drives.
 * Loops count their rounds, each `catch` reports its error, and code that changes a variable checks which node owns it.
 */
import { parse, tokenizer } from "acorn";
import { entranceOf, generatorAround, tagOf, tagsOfClass } from "./async-texts.ts";
import { type Change, Edits, type Slices } from "./edits.ts";
import { asyncMark, helperName } from "./marks.ts";
import { positionsIn } from "./positions.ts";
import {
  boundBy,
  child,
  childrenOf,
  declaredIn,
  isAsync,
  isAsyncMethod,
  isFunction,
  isMethod,
  isWrite,
  namedBy,
  nameOf,
  type Node,
  uses,
} from "./tree.ts";

export { helperName };
export { type Change, originalOffset } from "./edits.ts";
export { placeInStack } from "./place-in-stack.ts";
export { type TopLevel, topLevelOf } from "./top-level.ts";
export { unboxNames } from "./unbox-names.ts";

export type CompileOptions = {
  /** The words for a line in the user's code, such as "line 7 of front"; null for the code of a package. */
  readonly siteOf: (line: number, column: number) => string | null;
  /** Whether several nodes use the same instance of this code, so that they could share its variables. */
  readonly isShared: boolean;
  /** Whether this is the answer to an exercise. A run then notes which of its lines lead to a `fetch`. */
  readonly isAnswer?: boolean;
  /** Replaces single tokens of the code, without parsing it again. `changes` does not list them. */
  readonly rewrite?: (program: Node) => Slices;
};

export type Compiled = {
  readonly code: string;
  /** What has become of the given code, from left to right. */
  readonly changes: readonly Change[];
};

/** A function with its variables. `owner` becomes the statement that remembers which node called it, if an inner function asks. */
type Scope = {
  readonly names: ReadonlySet<string>;
  readonly outer: Scope | null;
  readonly depth: number;
  readonly owner: { text: string };
  readonly isAsyncGenerator: boolean;
};

const blocks = /^(?:Program|BlockStatement|StaticBlock|SwitchCase)$/;
const loops = /^(?:While|DoWhile|For|ForOf)Statement$/;
const changing = /^(?:push|pop|shift|unshift|splice|sort|reverse|fill|set|add|delete|clear)$/;
const marked = /^(?:fetch|setTimeout|setInterval)$/;
/** The other ways in which a bundle starts a timer, such as `(0, import_promises.setTimeout)(10)`. */
const bundledTimer = /(?:\.setTimeout|\.setInterval|\bsetImmediate)\)?$/;

/** `code` is the body of a function. Throws a `SyntaxError` if it is none. */
export function compile(code: string, { siteOf, isShared, isAnswer, rewrite }: CompileOptions): Compiled {
  const options = { ecmaVersion: "latest", allowReturnOutsideFunction: true, preserveParens: true } as const;
  const program = parse(code, options) as unknown as Node;
  const rewritten = rewrite?.(program) ?? code;
  const edits = new Edits(rewritten);
  const positionOf = positionsIn(code);
  // The runtime may evaluate a cell again inside a node, which then owns its variables.
  const top = {
    names: isShared ? declaredIn(program) : new Set<string>(),
    depth: 0,
    owner: edits.insert(0, ""),
  };
  const functionNames = new Map<Node, string>();
  /** The end of the latest async function that the visit has entered. */
  let asyncEnd = 0;
  const site = (node: Node) => {
    const { line, column } = positionOf(node.start);
    return JSON.stringify(siteOf(line, column));
  };
  const visitChildren = (node: Node, scope: Scope | null) => {
    for (const one of childrenOf(node)) visit(one, scope);
  };
  function wrap(node: Node, before: string, after: string, inside: () => void): void {
    edits.insert(node.start, before);
    inside();
    edits.insert(node.end, after);
  }

  function visit(node: Node, scope: Scope | null): void {
    const { type } = node;
    if (type === "Identifier" || type === "Literal") return;
    const named = namedBy(node);
    if (named !== null && isAsync(named[0])) functionNames.set(...named);
    if (isAsync(node) && type !== "FunctionDeclaration") return visitAsyncExpression(node, scope);
    if (isFunction(node)) return visitFunction(node, scope);
    if (blocks.test(type)) return visitBlock(node, scope);
    if (type === "ObjectExpression") return visitObject(node, scope);
    if (type === "ClassBody") edits.insert(node.start + 1, tagsOfClass(node));
    if (type === "ReturnStatement" && node["argument"] !== null && scope?.isAsyncGenerator) {
      const argument = child(node, "argument");
      return wrap(argument, ` yield ${helperName}.wait((`, `),${site(node)})`, () => visit(argument, scope));
    }
    if (type === "Property" || type === "MethodDefinition") return visitMember(node, scope);
    if (type === "AwaitExpression") {
      edits.replace(node.start, node.start + "await".length, `${helperName}.same(yield ${helperName}.wait(`);
      visitChildren(node, scope);
      return void edits.insert(node.end, `,${site(node)}))`);
    }
    if (type === "YieldExpression" && node["delegate"] === true && scope?.isAsyncGenerator) {
      const argument = child(node, "argument");
      return wrap(argument, ` ${helperName}.iterate(`, `,${site(node)}).all()`, () => visit(argument, scope));
    }
    const loop = unlabeled(node);
    if (loop["await"] === true) return visitForAwait(node, loop, scope);
    if (loops.test(type)) return visitLoop(node, scope);
    if (type === "TryStatement" && node["handler"] !== null) return visitTry(node, scope);
    if (type === "CallExpression") return visitCall(node, scope);
    if (
      type === "MemberExpression" &&
      node["computed"] !== true &&
      nameOf(child(node, "property")) === "fromAsync"
    )
      return visitFromAsync(child(node, "object"), scope);
    if (isShared && scope !== null && isWrite(node)) return visitWrite(node, scope);
    return visitChildren(node, scope);
  }

  function visitFromAsync(owner: Node, scope: Scope | null): void {
    if (nameOf(owner) !== "Array") return visit(owner, scope);
    wrap(owner, `${helperName}.withFromAsync(`, ")", () => {});
  }

  /** A function in an argument would be anonymous, so an object gives it its name. */
  function visitAsyncExpression(node: Node, scope: Scope | null): void {
    const name = JSON.stringify(functionNames.get(node) ?? "");
    const after = `}[${name}],${node["generator"] === true})`;
    wrap(node, ` ${helperName}.tagFunction({${name}:`, after, () => visitFunction(node, scope));
    // An arrow function ends a statement without a semicolon, but a call would go on in the next line.
    if (node.type === "ArrowFunctionExpression" && isContinued(code, node.end)) edits.insert(node.end, ";");
  }

  /** Functions can be used before their declarations, so the block tags them first. */
  function visitBlock(node: Node, scope: Scope | null): void {
    const statements = (node["body"] ?? node["consequent"]) as Node[];
    const tags = statements.filter(isAsync).map((one) => tagOf(nameOf(child(one, "id"))!, one));
    const first = statements.find((one) => one["directive"] === undefined);
    for (const one of childrenOf(node)) {
      if (one === first && tags.length > 0) edits.insert(one.start, `;${tags.join("")}`);
      visit(one, scope);
    }
  }

  function visitObject(node: Node, scope: Scope | null): void {
    const members = childrenOf(node);
    const hasAsync = members.some(isAsyncMethod);
    if (hasAsync) edits.insert(node.start, ` ${helperName}.tagMethods(`);
    visitChildren(node, scope);
    if (hasAsync) edits.insert(node.end, ")");
  }

  /** Removes `async` and the star between these offsets. */
  function removeAsync(start: number, end: number): void {
    const head = code
      .slice(start, end)
      .replace(/\/\*[^]*?\*\/|\/\/.*/g, (comment) => " ".repeat(comment.length));
    const word = start + head.search(/\basync\b/);
    edits.replace(word, word + "async".length, " ");
    if (head.includes("*")) edits.replace(start + head.indexOf("*"), start + head.indexOf("*") + 1, " ");
  }

  function visitMember(node: Node, scope: Scope | null): void {
    const key = child(node, "key");
    const value = child(node, "value");
    if (node["shorthand"] === true) return visit(value, scope);
    if (isAsyncMethod(node)) removeAsync(node.start, key.start);
    visit(key, scope);
    return isMethod(node) ? visitFunction(value, scope, true) : visit(value, scope);
  }

  function visitFunction(node: Node, outer: Scope | null, isMember = false): void {
    if (isAsync(node)) asyncEnd = Math.max(asyncEnd, node.end);
    const parameters = node["params"] as Node[];
    const body = child(node, "body");
    if (isAsync(node) && !isMember)
      removeAsync(node.start, ((node["id"] as Node | null) ?? parameters[0] ?? body).start);
    const isAsyncGenerator = isAsync(node) && node["generator"] === true;
    const mayReject =
      isAsync(node) && !isAsyncGenerator && parameters.some(({ type }) => type !== "Identifier");
    if (mayReject) edits.insert(parameters[0]!.start, entranceOf(node));
    for (const parameter of parameters) visit(parameter, outer);
    if (mayReject) edits.replace(parameters.at(-1)!.end, body.start, ")=>");
    const isBlock = body.type === "BlockStatement";
    const { before = "", first = "", after = "" } = isAsync(node) ? generatorAround(node) : {};
    const hasInner = isShared && !isBlock && uses(node, isFunction);
    const needsBlock = !isBlock && (isAsync(node) || hasInner);
    edits.insert(body.start, before + (needsBlock ? "{" : ""));
    const owner = edits.insert(body.start + Number(isBlock), "");
    edits.insert(body.start + Number(isBlock), needsBlock ? "return " : first);
    const names = isShared ? declaredIn(node) : new Set<string>();
    visit(body, { names, outer, depth: (outer?.depth ?? 0) + 1, owner, isAsyncGenerator });
    edits.insert(body.end, (needsBlock ? "}" : "") + after + (mayReject ? `)${asyncMark}` : ""));
  }

  function visitLoop(node: Node, scope: Scope | null): void {
    for (const one of childrenOf(node)) {
      if (one === node["body"])
        wrap(one, `{${helperName}.round(${site(node)});`, "}", () => visit(one, scope));
      else visit(one, scope);
    }
  }

  /** An inner `catch` sees the error even if the statement's own one has a pattern or no variable. */
  function visitTry(node: Node, scope: Scope | null): void {
    const [block, ...rest] = childrenOf(node) as [Node, ...Node[]];
    wrap(block, "{try", `catch(error){throw ${helperName}.notice(error)}}`, () => visit(block, scope));
    for (const one of rest) visit(one, scope);
  }

  /** `node` includes the labels of the loop, which must stay next to it. */
  function visitForAwait(node: Node, loop: Node, scope: Scope | null): void {
    const [left, right, body] = childrenOf(loop) as [Node, Node, Node];
    const flat = (start: number, end: number) => inOneLine(rewritten.slice(start, end));
    const name = `${helperName}loop`;
    const assignment = `${flat(left.start, left.end)}=${name}.value`;
    const statement = left.type === "VariableDeclaration" ? assignment : `(${assignment})`;
    edits.replace(node.start, right.start, `{const ${name}=${helperName}.iterate(`);
    visit(right, scope);
    const labels = flat(node.start, loop.start);
    edits.replace(
      right.end,
      body.start,
      `,${site(loop)});try{${labels}while(yield* ${name}.next()){${statement};`,
    );
    visit(body, scope);
    edits.insert(loop.end, `}}catch(error){yield* ${name}.fail(error)}finally{yield* ${name}.close()}}`);
  }

  function visitCall(node: Node, scope: Scope | null): void {
    const callee = child(node, "callee");
    const object = callee.type === "MemberExpression" ? child(callee, "object") : null;
    const method =
      object !== null && callee["computed"] !== true ? (nameOf(child(callee, "property")) ?? "") : "";
    const timed =
      object !== null && nameOf(object) === "AbortSignal"
        ? object
        : marked.test(nameOf(callee) ?? "")
          ? callee
          : null;
    if (timed !== null && site(node) !== "null")
      wrap(timed, `${helperName}.from(`, `,${site(node)})`, () => {});
    else if (isShared && scope !== null && changing.test(method))
      visitChanged(callee, "changeCollection", scope);
    else visit(callee, scope);
    // Only an async function takes its mark back, so that of another one would outlast it, and blame it for later calls.
    if (isAnswer && (node.start < asyncEnd || nameOf(callee) === "fetch")) visitMarkedArguments(node, scope);
    else for (const argument of node["arguments"] as Node[]) visit(argument, scope);
    if (!isShared && bundledTimer.test(code.slice(callee.start, callee.end))) markAfterArguments(node);
  }

  /** Notes the line of a call in the answer after its arguments, which may be calls on other lines. */
  function visitMarkedArguments(call: Node, scope: Scope | null): void {
    const all = call["arguments"] as Node[];
    const last = all.at(-1);
    const after = `,${positionOf(call.start).line})`;
    for (const argument of all.slice(0, -1)) visit(argument, scope);
    if (last === undefined) edits.insert(call.end - 1, `...${helperName}.callAt([]${after}`);
    else if (last.type === "SpreadElement") visit(last, scope);
    else wrap(last, `${helperName}.callAt(`, after, () => visit(last, scope));
  }

  /** Notes the line of a call with an empty spread, which changes neither its `this` nor its arguments. */
  function markAfterArguments(call: Node): void {
    if (site(call) === "null") return;
    const last = (call["arguments"] as Node[]).at(-1);
    const mark = `...${helperName}.from([],${site(call)})`;
    if (last === undefined) edits.insert(call.end - 1, mark);
    else edits.insert(last.end, `,${mark}`);
  }

  function visitWrite(node: Node, scope: Scope): void {
    const [target, ...rest] = childrenOf(node) as [Node, ...Node[]];
    const visitAll = () => {
      if (target.type === "MemberExpression") visitChanged(target, "change", scope);
      else visit(target, scope);
      for (const one of rest) visit(one, scope);
    };
    const name = boundBy(target).find((variable) => !scope.names.has(variable));
    if (name === undefined) return visitAll();
    return wrap(
      node,
      ` ${helperName}.assign(`,
      `,${ownerOf(name, scope, top)},"${name}",${site(node)})`,
      visitAll,
    );
  }

  /** Checks the object of a member expression before it is changed. */
  function visitChanged(member: Node, check: string, scope: Scope): void {
    const object = child(member, "object");
    const text = code.slice(object.start, object.end);
    if (object.type === "Super" || text.includes("?.")) return visitChildren(member, scope);
    let root = object;
    while (root.type === "MemberExpression") root = child(root, "object");
    const variable = nameOf(root);
    const isCaptured = variable !== null && variable !== "arguments" && !scope.names.has(variable);
    const owner = isCaptured ? ownerOf(variable, scope, top) : "void 0";
    const name = JSON.stringify(text.replace(/\s+/g, " ").slice(0, 40));
    const captured = isCaptured ? `,${variable}` : "";
    wrap(object, ` ${helperName}.${check}(`, `,${owner},${name},${site(member)}${captured})`, () =>
      visit(object, scope),
    );
    return visit(child(member, "property"), scope);
  }

  visit(program, null);
  return { code: edits.result, changes: edits.changes };
}

const unlabeled = (node: Node): Node =>
  node.type === "LabeledStatement" ? unlabeled(child(node, "body")) : node;

/** The code for the node that declared a variable. Its value is null if no node did. */
function ownerOf(name: string, scope: Scope | null, top: Pick<Scope, "names" | "depth" | "owner">): string {
  if (scope !== null && !scope.names.has(name)) return ownerOf(name, scope.outer, top);
  const { names, depth, owner } = scope ?? top;
  if (!names.has(name)) return "null";
  const variable = `${helperName}owner${depth}`;
  owner.text = `const ${variable}=${helperName}.owner();`;
  return variable;
}

/** The code without the comments and line breaks between its tokens. */
function inOneLine(code: string): string {
  let result = "";
  for (const { start, end } of tokenizer(code, { ecmaVersion: "latest" }))
    result = result.padEnd(start) + code.slice(start, end);
  return result;
}

/** Whether the next token after an offset could continue an expression. */
function isContinued(code: string, offset: number): boolean {
  const gap = /(?:\s|\/\/.*|\/\*[^]*?\*\/)*/y;
  gap.lastIndex = offset;
  gap.test(code);
  return /[([`+*/-]/.test(code.charAt(gap.lastIndex));
}
