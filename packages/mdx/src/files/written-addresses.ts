/** Finds the links, pictures and videos of a text, and replaces their addresses. */
import { visit } from "unist-util-visit";
import { startOf } from "../diagnostics/problem.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { elementFor } from "./media-element.ts";
import { targetKey, type Linked, type Target, type WrittenAddress } from "../model/addresses.ts";

type Image = Extract<TreeNode, { type: "image" }>;
type Found = Pick<WrittenAddress, "url" | "kind"> & {
  readonly node: TreeNode;
  replace(target: Target): void;
};

/** With `isStrict`, mistakes in the links and pictures of Markdown are errors. */
export const readAddresses = (tree: Tree, file: string, isStrict = false): WrittenAddress[] =>
  addressesIn(tree).map(({ url, kind, node }) => ({
    url,
    kind,
    file: startOf(node).file ?? file,
    position: startOf(node),
    ...("alt" in node && !node.alt && elementOf(node, url) === "img" && { lacksDescription: true }),
    ...(isStrict && /^(?:link|linkReference|image)$/.test(node.type) && { isStrict }),
    ...("attributes" in node && { isMdxTag: true }),
  }));

/** Where a text is from. `address` adapts addresses within the site. */
export type Origin = Pick<Linked, "targets"> & {
  readonly file?: string;
  readonly address?: (path: `/${string}`) => string;
};

/** A remark plugin that replaces each address with its target. */
export const withTargets =
  ({ file = "", targets = {}, address = (path) => path }: Origin) =>
  (tree: Tree): void => {
    for (const found of addressesIn(tree)) {
      const key = targetKey({ ...found, file: startOf(found.node).file ?? file });
      const { url, ...rest } = targets[key] ?? { url: found.url };
      found.replace({
        ...rest,
        url: url !== null && /^\/(?!\/)/.test(url) ? address(url as `/${string}`) : url,
      });
    }
    // A picture in a link may have become a link.
    visit(tree, "link", (outer) =>
      visit(outer, "link", (inner) => void (inner !== outer && Object.assign(inner, plain))),
    );
  };

const plain = { type: "emphasis", data: { hName: "span" } };

function addressesIn(tree: Tree): Found[] {
  const definitions = new Map<string, Extract<TreeNode, { type: "definition" }>>();
  visit(tree, "definition", (node) => void definitions.set(node.identifier, node), true); // the first one counts
  const found: Found[] = [];
  visit(tree, (node) => {
    if ("attributes" in node && node.name === "a") {
      const href = node.attributes.find((one) => "name" in one && one.name === "href");
      if (typeof href?.value !== "string") return;
      const replace = ({ url }: Target) => {
        if (url === href.value && !/^\/(?:lessons|labs)\//.test(url!)) return;
        href.value = url;
        // Without the compiler's mark in `data`, the page renders it like a link of Markdown.
        Object.assign(node, url === null ? plain : { data: {} });
      };
      found.push({ url: href.value, kind: "link", node, replace });
    }
    if (!/^(?:link|image)/.test(node.type)) return;
    const { url, title } = ("identifier" in node ? definitions.get(node.identifier) : (node as Image)) ?? {};
    if (url === undefined) return;
    if (!("alt" in node))
      return void found.push({
        url,
        kind: "link",
        node,
        replace: (target) => Object.assign(node, { title }, linkTo(target, node)),
      });
    for (const track of node.data?.hChildren ?? []) {
      if (track.type !== "element") continue;
      const { properties } = track;
      found.push({
        url: String(properties["src"] ?? ""),
        kind: "medium",
        node,
        replace: (target) => (properties["src"] = target.url ?? undefined),
      });
    }
    const kind = node.data?.hName === "iframe" ? "frame" : "medium";
    found.push({
      url,
      kind,
      node,
      replace: (target) => Object.assign(node, { title }, mediumAt(target, node, url)),
    });
  });
  return found;
}

const linkTo = ({ url, download }: Target, node?: TreeNode) =>
  url === null
    ? plain
    : { type: "link", url, data: { hProperties: { ...node?.data?.hProperties, download } } };

type Medium = Pick<Image, "alt" | "data">;

function elementOf({ data }: Medium, url: string): string {
  if (data?.hName !== undefined && data.hName !== "img") return data.hName;
  return elementFor(url);
}

/** With "metadata", browsers would download megabytes of a file that nobody plays. */
const player = { controls: true, preload: "none" };
const frame = {
  loading: "lazy",
  allowFullScreen: true,
  sandbox: ["allow-scripts", "allow-same-origin", "allow-popups", "allow-presentation"],
};

/** The whole address of another host would not fit into a sentence or a table. */
const shortName = (address: string) =>
  /^https?:/i.test(address) && URL.canParse(address) ? `(open on ${new URL(address).host})` : address;

function mediumAt(target: Target, node: Medium, written: string): object {
  const name = node.alt || (target.url === null ? "(missing picture)" : shortName(written));
  if (target.url === null || target.isLink)
    return { ...linkTo(target), children: [{ type: "text", value: name }] };
  const hName = elementOf(node, written);
  const own =
    hName === "img" ? {} : { ...(hName === "iframe" ? frame : player), alt: undefined, title: name };
  return {
    type: "image",
    url: target.url,
    data: { ...node.data, hName, hProperties: { ...node.data?.hProperties, ...own } },
  };
}
