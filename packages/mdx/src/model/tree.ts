import type remarkParse from "remark-parse";
import type { Plugin } from "unified";

/** The syntax tree of a lesson's text. */
export type Tree =
  typeof remarkParse extends Plugin<Parameters<typeof remarkParse>, string, infer Root> ? Root : never;
export type TreeNode = Tree | Tree["children"][number];
export type Code = Extract<TreeNode, { type: "code" }>;
