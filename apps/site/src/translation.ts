/**
 * A browser that translates a page replaces its text nodes with `font` elements. React still holds the old nodes: its updates would
 * be invisible, and removing one would throw. So the original text of an element returns just before React touches it, and the browser
 * can translate it again. Only translated nodes are changed, never a prototype.
 */
export function tolerateTranslation(root: Node): void {
  new MutationObserver((records) => {
    const changes = new Map<Node, MutationRecord[]>();
    for (const { target, addedNodes } of records)
      for (const node of addedNodes) if (isFont(node)) changes.set(target, []);
    if (changes.size === 0) return;
    const values = new Map<Node, string>(); // a translator may join neighboring texts first
    for (const record of records.reverse()) {
      if (record.oldValue !== null) values.set(record.target, record.oldValue);
      changes.get(record.target)?.push(record);
    }
    for (const [parent, latestFirst] of changes) guard(parent, childrenBefore(parent, latestFirst), values);
  }).observe(root, { childList: true, characterDataOldValue: true, subtree: true });
}

const isFont = (node: Node) => node.nodeName === "FONT";

function childrenBefore(parent: Node, latestFirst: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of latestFirst)
    children.splice(children.indexOf(previousSibling!) + 1, addedNodes.length, ...removedNodes);
  return children;
}

/** For each replaced node, the function that brings it back with its siblings. */
const restorers = new WeakMap<Node, () => void>();

function guard(parent: Node, before: readonly Node[], values: ReadonlyMap<Node, string>): void {
  const fonts = [...parent.childNodes].filter((node) => isFont(node) && !before.includes(node));
  const replacements = new Map<Node, ChildNode | undefined>();
  let font = fonts[0];
  for (const node of before) {
    if (node.parentNode !== parent) replacements.set(node, font);
    else
      font =
        fonts.find((each) => node.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING) ?? font;
  }
  function restore() {
    for (const [node, replacement] of replacements) {
      restorers.delete(node);
      Reflect.deleteProperty(node, "nodeValue");
      node.nodeValue = values.get(node) ?? node.nodeValue;
      replacement?.before(node);
    }
    for (const each of fonts) each.remove();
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
