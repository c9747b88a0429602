/** Makes the loops of a cell count their rounds. The counters are local variables, so a short loop calls nothing. */
import { isNode, type Node, parseBody } from "../locate/sites.ts";
import type { Transpiled } from "../transpile.ts";
import { firstRounds, watchName } from "./watch.ts";
import { addCode, type Addition } from "../additions.ts";

/** `for...in` is not listed, because it always ends. */
const loopTypes = new Set(["WhileStatement", "DoWhileStatement", "ForStatement", "ForOfStatement"]);

const left = "lightcone$left";
const next = "lightcone$next";

const remembered = new WeakMap<Transpiled, Transpiled>();

/** The same cell, with code that needs `watchLoop` under the name `watchName`. */
export function instrumentLoops(transpiled: Transpiled): Transpiled {
  const known = remembered.get(transpiled) ?? addLoopCounters(transpiled);
  remembered.set(transpiled, known);
  return known;
}

function addLoopCounters(transpiled: Transpiled): Transpiled {
  const { code } = transpiled;
  const additions = /\b(for|while)\s*\(/.test(code) ? listAdditions(transpiled) : [];
  return additions.length === 0 ? transpiled : addCode(transpiled, additions);
}

/** The additions in the order of their offsets. */
function listAdditions({ id, code }: Transpiled): Addition[] {
  const additions: Addition[] = [];
  /** `start` includes the labels of a statement, which must stay next to their loop. */
  function visit(node: Node, start: number): void {
    const body = loopTypes.has(node.type) ? (node["body"] as Node) : null;
    if (body) additions.push({ offset: start, text: `{let ${left}=${firstRounds},${next};` });
    for (const key in node) {
      const value = node[key];
      if (body && value === body) {
        const line = code.slice(0, node.start).split("\n").length;
        const watch = `${watchName}(${JSON.stringify(id)},${line})`;
        additions.push({ offset: body.start, text: `{if(--${left}===0)${left}=(${next}??=${watch})();` });
        visit(body, body.start);
        additions.push({ offset: body.end, text: "}" });
      } else if (isNode(value)) visit(value, node.type === "LabeledStatement" ? start : value.start);
      else if (Array.isArray(value)) for (const each of value) if (isNode(each)) visit(each, each.start);
    }
    if (body) additions.push({ offset: node.end, text: "}" });
  }
  try {
    visit(parseBody(code), 0);
  } catch {
    return []; // the engine reports what is wrong with this code
  }
  return additions.sort((a, b) => a.offset - b.offset);
}
