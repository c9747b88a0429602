/** DynamoDB with one rule broken, and the property that detects it under random faults. */
import { standardRules } from "../../src/dynamodb/dynamodb.ts";
import { leases } from "../../src/dynamodb/lease.ts";
import { oneLease } from "../../src/dynamodb/properties.ts";
import type { Rules } from "../../src/dynamodb/state.ts";
import { apply } from "../../src/dynamodb/table.ts";
import { atomic, linearizable } from "./properties.ts";

export type BrokenDynamoDB = { readonly rules: Rules; readonly killedBy: string };

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>]>> = {
  "a new leader does not wait for the lease of the one before": [
    oneLease,
    { leases: { ...leases, beat: (replica) => ({ ...leases.beat(replica), isOpen: true }) } },
  ],
  "a leader reads though its lease is over": [linearizable, { leases: { ...leases, isOver: () => false } }],
  "a condition is looked at when the leader is asked, and not in the log's order": [
    linearizable,
    {
      logged(item, request) {
        if (request.f !== "put" || JSON.stringify(request.if) !== JSON.stringify(item.value)) return request;
        const { if: _, ...put } = request;
        return put;
      },
    },
  ],
  "a transaction reads only once": [atomic, { looksTwice: false }],
  "a partition that has ended goes on writing": [
    linearizable,
    {
      apply: (table, command) =>
        table.successors && command.f !== "end"
          ? [table, apply({ ...table, successors: null }, command)[1]]
          : apply(table, command),
    },
  ],
};

export const mutants: Readonly<Record<string, BrokenDynamoDB>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy },
  ]),
);
