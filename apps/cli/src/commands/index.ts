import type { Command } from "../command.ts";
import { build } from "./build.ts";
import { checkHistory } from "./check-history.ts";
import { check } from "./check.ts";
import { copy } from "./copy.ts";
import { dev } from "./dev.ts";
import { editor } from "./editor.ts";
import { exam } from "./exam.ts";
import { grade } from "./grade.ts";
import { gradescope } from "./gradescope.ts";
import { importNotes } from "./import.ts";
import { lab } from "./lab.ts";
import { list } from "./list.ts";
import { matrix } from "./matrix.ts";
import { merge } from "./merge.ts";
import { create } from "./new.ts";
import { node } from "./node.ts";
import { receipt } from "./receipt.ts";
import { record } from "./record.ts";
import { reproduce } from "./reproduce.ts";
import { show } from "./show.ts";
import { start } from "./start.ts";
import { sweep } from "./sweep.ts";
import { test } from "./test.ts";

/** All commands, in the order of the help. */
export const commands: readonly Command[] = [
  show,
  create,
  list,
  copy,
  importNotes,
  editor,
  dev,
  check,
  record,
  build,
  start,
  receipt,
  grade,
  gradescope,
  exam,
  lab,
  reproduce,
  matrix,
  node,
  sweep,
  merge,
  test,
  checkHistory,
];

export const commandNamed = (name: string | undefined) => commands.find((command) => command.name === name);
