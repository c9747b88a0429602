/** A chunk has 2,048 rows. Most runs are short, so the first chunk starts with 32 rows and grows to that size. */
const chunkBits = 11;
const chunkRows = 1 << chunkBits;
const firstRows = 32;
const noBytes = new DataView(new ArrayBuffer(0));

/**
 * A table whose rows each have some bytes for numbers and one item, such as a state. The table grows by chunks, so
 * a long run does not copy its rows. A trace consists of three such tables.
 */
export class Table<Item> {
  length = 0;
  /** The bytes of the newest rows. */
  protected chunk = noBytes;
  private readonly chunks: DataView[] = [];
  /** The items are in chunks too, because storing a new object in an old array is work for the garbage collector. */
  private newestItems: Item[] = [];
  private readonly itemChunks: Item[][] = [];
  private joinedItems: Item[] = [];
  private capacity = 0;
  private readonly rowBytes: number = 0;

  constructor(rowBytes: number) {
    this.rowBytes = rowBytes;
  }

  chunkOf(row: number): DataView {
    return this.chunks[row >> chunkBits]!;
  }

  /** Where a row starts in its chunk. */
  startOf(row: number): number {
    return (row & (chunkRows - 1)) * this.rowBytes;
  }

  /** Adds a row and returns where it starts in `chunk`. The caller fills in the numbers. */
  protected addRow(item: Item): number {
    const place = this.length & (chunkRows - 1);
    if (this.length === this.capacity) this.grow();
    this.newestItems[place] = item;
    this.length++;
    return place * this.rowBytes;
  }

  /** The items of all rows in one array, which is made when it is first read. */
  protected get items(): Item[] {
    if (this.joinedItems.length !== this.length) this.joinItems();
    return this.joinedItems;
  }

  private grow(): void {
    const isFirst = this.length < chunkRows;
    const rows = isFirst ? Math.max(firstRows, 4 * this.length) : chunkRows;
    const bytes = new Uint8Array(rows * this.rowBytes);
    const items = new Array<Item>(rows);
    if (isFirst) {
      bytes.set(new Uint8Array(this.chunk.buffer));
      for (let row = 0; row < this.length; row++) items[row] = this.newestItems[row]!;
    }
    const number = this.length >> chunkBits;
    this.chunks[number] = this.chunk = new DataView(bytes.buffer);
    this.itemChunks[number] = this.newestItems = items;
    this.capacity = number * chunkRows + rows;
  }

  private joinItems(): void {
    const items = new Array<Item>(this.length);
    for (let row = 0; row < items.length; row++)
      items[row] = this.itemChunks[row >> chunkBits]![row & (chunkRows - 1)]!;
    this.joinedItems = items;
  }
}
