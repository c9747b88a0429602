import { isObject } from "@lightcone/base";
import { inspect } from "./inspect/inspect.ts";
import { append, getDataProperty, isArray, ownKeys } from "./primordials.ts";

/** A table in the form that a library can draw. */
type Table = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
};

/** A larger value is shown as it is. */
const most = { rows: 100, columns: 20 };

/** The column for entries that are no records. */
const single = "value";

/**
 * The table that `console.table` shows for a list or a record of records: a row for each entry, and a column for each
 * key. Null for any other value.
 */
export function toTable(value: unknown): Table | null {
  if (!isObject(value)) return null;
  const names = listKeys(value);
  if (names.length === 0 || names.length > most.rows) return null;
  const columns: string[] = [""];
  const known: Record<string, true> = { __proto__: null } as never;
  for (let i = 0; i < names.length; i += 1) {
    const entry = getDataProperty(value, names[i]!);
    const keys = isObject(entry) ? listKeys(entry) : [single];
    for (let j = 0; j < keys.length; j += 1) {
      if (known[keys[j]!]) continue;
      known[keys[j]!] = true;
      append(columns, keys[j]!);
    }
  }
  if (columns.length > most.columns) return null;
  const rows: (string | number)[][] = [];
  for (let i = 0; i < names.length; i += 1) {
    const entry = getDataProperty(value, names[i]!);
    const row: (string | number)[] = [];
    append(row, names[i]!);
    for (let j = 1; j < columns.length; j += 1) append(row, formatCell(entry, columns[j]!));
    append(rows, row);
  }
  return { columns, rows };
}

/** The names of a value's own properties, without symbols and the length of a list. */
function listKeys(value: object): string[] {
  const keys: string[] = [];
  const all = ownKeys(value);
  for (let i = 0; i < all.length; i += 1) {
    const key = all[i]!;
    if (typeof key === "string" && !(key === "length" && isArray(value))) append(keys, key);
  }
  return keys;
}

function formatCell(entry: unknown, column: string): string | number {
  const value = isObject(entry) ? getDataProperty(entry, column) : column === single ? entry : undefined;
  if (value === undefined) return "";
  return typeof value === "string" || typeof value === "number" ? value : inspect(value);
}
