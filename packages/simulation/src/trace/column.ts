import type { Table } from "./table.ts";

type Numbers = Uint8Array | Uint16Array | Int32Array | Float64Array;
export type NumbersType<Values extends Numbers> = {
  new (length: number): Values;
  readonly BYTES_PER_ELEMENT: number;
};

/** A column of numbers: the same bytes in every row of a table. */
export class Column<Values extends Numbers = Numbers> {
  readonly #table: Table<unknown>;
  readonly #type: NumbersType<Values>;
  readonly #bytes: number;
  readonly #offset: number;
  #values: Values | null = null;

  /** The column starts `offset` bytes after the start of a row. */
  constructor(table: Table<unknown>, type: NumbersType<Values>, offset: number) {
    this.#table = table;
    this.#type = type;
    this.#bytes = type.BYTES_PER_ELEMENT;
    this.#offset = offset;
  }

  /** Like an array, it returns undefined for a row that does not exist. */
  at(row: number): number {
    const table = this.#table;
    if (row >>> 0 !== row || row >= table.length) return undefined as never;
    const chunk = table.chunkOf(row);
    const start = table.startOf(row) + this.#offset;
    if (this.#bytes === 8) return chunk.getFloat64(start, true);
    if (this.#bytes === 4) return chunk.getInt32(start, true);
    return this.#bytes === 2 ? chunk.getUint16(start, true) : chunk.getUint8(start);
  }

  /** A copy of the whole column, made when it is first read. */
  get values(): Values {
    if (this.#values?.length === this.#table.length) return this.#values;
    const values = new this.#type(this.#table.length);
    for (let row = 0; row < values.length; row++) values[row] = this.at(row);
    return (this.#values = values);
  }
}
