/**
 * A browser that translates a page replaces its text nodes with elements, such as `font` or `ya-tr-span`.
 * React still holds the old nodes: its updates would be invisible, and removing one would throw. So the original text of an
 * element returns just before React touches it, and the browser can translate it again. No prototype is changed.
 */
export function tolerateTranslation(root: Node): void {
  new MutationObserver((records) => {
    const changes = new Map(translatedIn(records).map((parent): [Node, MutationRecord[]] => [parent, []]));
    if (changes.size === 0) return;
    const values = new Map<Node, string>(); // a translator may join neighboring texts first
    for (const record of records.reverse()) {
      if (record.oldValue !== null) values.set(record.target, record.oldValue);
      changes.get(record.target)?.push(record);
    }
    for (const [parent, latestFirst] of changes) guard(parent, childrenBefore(parent, latestFirst), values);
  }).observe(root, { childList: true, characterDataOldValue: true, subtree: true });
}

/** The nodes that have lost a text and gained an element. If React did that itself, it never touches the text again, so nothing returns. */
function translatedIn(records: readonly MutationRecord[]): Node[] {
  const lostText = new Set<Node>();
  const gainedElement = new Set<Node>();
  for (const { target, addedNodes, removedNodes } of records) {
    for (const node of removedNodes) if (node.nodeType === Node.TEXT_NODE) lostText.add(target);
    for (const node of addedNodes) if (node.nodeType === Node.ELEMENT_NODE) gainedElement.add(target);
  }
  return [...lostText].filter((parent) => gainedElement.has(parent));
}

function childrenBefore(parent: Node, latestFirst: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of latestFirst)
    children.splice(children.indexOf(previousSibling!) + 1, addedNodes.length, ...removedNodes);
  return children;
}

/** For each replaced node, the function that brings it back with its siblings. */
const restorers = new WeakMap<Node, () => void>();

function guard(parent: Node, before: readonly Node[], values: ReadonlyMap<Node, string>): void {
  const originals = new Set(before);
  const added = [...parent.childNodes].filter((node) => !originals.has(node));
  const replacements = new Map<Node, ChildNode | undefined>();
  let place = 0;
  for (const node of before) {
    if (node.parentNode !== parent) replacements.set(node, added[place]);
    else while (place < added.length - 1 && precedes(added[place]!, node)) place += 1;
  }
  function restore() {
    for (const [node, replacement] of replacements) {
      restorers.delete(node);
      Reflect.deleteProperty(node, "nodeValue");
      node.nodeValue = values.get(node) ?? node.nodeValue;
      replacement?.before(node);
    }
    for (const each of added) each.remove();
  }
  for (const node of replacements.keys()) {
    restorers.set(node, restore);
    Object.defineProperty(node, "nodeValue", {
      configurable: true,
      get: () => node.textContent,
      set(value: string) {
        restore();
        node.nodeValue = value;
      },
    });
  }
  Object.assign(parent, { removeChild, insertBefore });
}

const precedes = (node: Node, other: Node) =>
  (node.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

/** Brings a replaced child back. False if that is impossible, because its translation is gone too. */
function reattach(parent: Node, child: Node): boolean {
  if (child.parentNode !== parent) restorers.get(child)?.();
  return child.parentNode === parent;
}

function removeChild(this: Node, child: Node): Node {
  return reattach(this, child) ? Node.prototype.removeChild.call(this, child) : child;
}

function insertBefore(this: Node, node: Node, child: Node | null): Node {
  return Node.prototype.insertBefore.call(this, node, child && reattach(this, child) ? child : null);
}
