import type { NodeId } from "./protocol.ts";

/**
 * More than half of the cluster; two majorities always share a node.
 *
 * @example
 * [isMajority(["A", "B"], ["A", "B", "C"]), isMajority(["A", "B"], ["A", "B", "C", "D"])];
 */
export const isMajority = (nodes: readonly NodeId[], cluster: readonly NodeId[]): boolean =>
  2 * nodes.length > cluster.length;

/**
 * Whether no value occurs twice.
 *
 * @example
 * [areDistinct(["A", "B"]), areDistinct(["A", "B", "A"])];
 */
export const areDistinct = (values: readonly (string | number)[]): boolean =>
  new Set(values).size === values.length;
