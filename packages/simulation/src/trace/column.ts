type Numbers = Uint8Array | Uint16Array | Int32Array | Float64Array;

/** A column of numbers in a table. */
export class Column<Values extends Numbers = Numbers> {
  readonly #table: { readonly length: number };
  readonly #type: new (length: number) => Values;
  readonly #read: (row: number) => number;
  #values: Values | null = null;

  /** `read` is called only for rows that exist. */
  constructor(
    table: { readonly length: number },
    type: new (length: number) => Values,
    read: (row: number) => number,
  ) {
    this.#table = table;
    this.#type = type;
    this.#read = read;
  }

  /** Like an array, it returns undefined for a row that does not exist. */
  at(row: number): number {
    return row >>> 0 === row && row < this.#table.length ? this.#read(row) : (undefined as never);
  }

  /** A copy of the whole column, made when it is first read. */
  get values(): Values {
    if (this.#values?.length === this.#table.length) return this.#values;
    const values = new this.#type(this.#table.length);
    for (let row = 0; row < values.length; row++) values[row] = this.#read(row);
    return (this.#values = values);
  }
}
