import { AskingContext, DeliveryContext, FiringContext, NodeContext } from "../engine/contexts.ts";
import { Connections } from "../engine/live/connections.ts";
import { LiveRun } from "../engine/live/live-run.ts";
import { Column } from "../trace/column.ts";
import { EnvelopeRows, EventRows, TimerRows } from "../trace/rows.ts";
import { Table } from "../trace/table.ts";
import { Trace } from "../trace/trace.ts";

/** The internal classes that code can reach through a run or a handler's context. A host freezes them before it judges an answer. */
export const sharedClasses: readonly object[] = [
  Trace,
  Table,
  Column,
  EventRows,
  EnvelopeRows,
  TimerRows,
  NodeContext,
  DeliveryContext,
  FiringContext,
  AskingContext,
  LiveRun,
  Connections,
];
