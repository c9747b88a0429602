import type { Position } from "./ir.ts";

/** The React components that a lesson defines or imports from files of its course, and their places in the text. */
export type LessonComponents = {
  readonly imports: readonly ComponentImport[];
  readonly uses: readonly ComponentUse[];
  /** Missing unless the text defines components itself. */
  readonly definitions?: ComponentDefinitions;
  /** The data that attributes and sentences take from inputs and cells; missing if they take none. */
  readonly reads?: readonly DataRead[];
};

export type ComponentDefinitions = {
  /** A module with each piece of the lesson's code on the line that it has in the lesson. */
  readonly code: string;
  /** The components that the text takes from this module. */
  readonly names: readonly string[];
  readonly position: Position;
};

/** `inputs.delay` or `cells.election.events` in the text. */
export type DataRead = {
  readonly from: "inputs" | "cells";
  /** The name of the input, or the id of the cell. */
  readonly name: string;
  /** The value that an input has in the lesson. */
  readonly initial?: string | number | boolean;
  /** The keys that lead to a part of a cell's data. */
  readonly path: readonly string[];
  /** Null if a sentence shows the value. */
  readonly attribute: string | null;
  readonly position: Position;
};

/** The data that a cell has shown, or why it cannot be used; null if it is not known yet. */
export type CellData = (read: DataRead) => { readonly value: unknown } | { readonly mistake: string } | null;

export type ComponentImport = {
  /** The file, from the folder of the lesson: `./dial.tsx`. */
  readonly source: string;
  /** Each name in the lesson, with the name under which the file exports it. A style sheet has none. */
  readonly names: readonly { readonly local: string; readonly exported: string }[];
  readonly position: Position;
};

export type ComponentUse = {
  readonly name: string;
  readonly props: Readonly<Record<string, unknown>>;
  /** Missing if no attribute takes its value from an input or a cell. */
  readonly reads?: readonly DataRead[];
  /** Whether it is in a paragraph with other text. */
  readonly isInline: boolean;
  readonly children: readonly Outline[];
  readonly position: Position;
};

/** A simplified part of the text between the tags of a component, which is enough to try the component. */
export type Outline = string | ComponentUse | { readonly tag: string; readonly children: readonly Outline[] };
