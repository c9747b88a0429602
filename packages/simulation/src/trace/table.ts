/**
 * A chunk has 2,048 rows. Most runs are short, so the first chunk starts with 32 rows and grows to that size. The code
 * spells out the shift 11 and the mask 2,047, because an engine looks up a named constant of a bundle at every use.
 */
const chunkRows = 2_048;
const firstRows = 32;
const noBytes = new DataView(new ArrayBuffer(0));

/**
 * A table whose rows each have a time, a link to a row of another table, a tag of 32 bits, and one item, such as a
 * state. The numbers of a row take 16 bytes. The table grows by chunks, so a long run does not copy its rows.
 */
export class Table<Item> {
  length = 0;
  /** The bytes of the newest rows. */
  private chunk = noBytes;
  private readonly chunks: DataView[] = [];
  /** The items are in chunks too, because storing a new object in an old array is work for the garbage collector. */
  private newestItems: Item[] = [];
  private readonly itemChunks: Item[][] = [];
  private joinedItems: Item[] = [];
  private capacity = 0;

  /** Returns the number of the new row. */
  add(time: number, link: number, tag: number, item: Item): number {
    const row = this.length;
    if (row === this.capacity) this.grow();
    const { chunk } = this;
    const start = (row & 2_047) << 4;
    chunk.setFloat64(start, time, true);
    chunk.setInt32(start | 8, link, true);
    chunk.setInt32(start | 12, tag, true);
    this.newestItems[row & 2_047] = item;
    this.length = row + 1;
    return row;
  }

  time(row: number): number {
    return this.chunks[row >> 11]!.getFloat64((row & 2_047) << 4, true);
  }

  link(row: number): number {
    return this.chunks[row >> 11]!.getInt32(((row & 2_047) << 4) | 8, true);
  }

  tag(row: number): number {
    return this.chunks[row >> 11]!.getInt32(((row & 2_047) << 4) | 12, true);
  }

  setTag(row: number, tag: number): void {
    this.chunks[row >> 11]!.setInt32(((row & 2_047) << 4) | 12, tag, true);
  }

  /** The items of all rows in one array, which is made when it is first read. */
  get items(): Item[] {
    if (this.joinedItems.length !== this.length) this.joinItems();
    return this.joinedItems;
  }

  private grow(): void {
    const isFirst = this.length < chunkRows;
    const rows = isFirst ? Math.max(firstRows, 4 * this.length) : chunkRows;
    const bytes = new Uint8Array(16 * rows);
    const items = new Array<Item>(rows);
    if (isFirst) {
      bytes.set(new Uint8Array(this.chunk.buffer));
      for (let row = 0; row < this.length; row++) items[row] = this.newestItems[row]!;
    }
    const number = this.length >> 11;
    this.chunks[number] = this.chunk = new DataView(bytes.buffer);
    this.itemChunks[number] = this.newestItems = items;
    this.capacity = number * chunkRows + rows;
  }

  private joinItems(): void {
    const items = new Array<Item>(this.length);
    for (let row = 0; row < items.length; row++) items[row] = this.itemChunks[row >> 11]![row & 2_047]!;
    this.joinedItems = items;
  }
}
