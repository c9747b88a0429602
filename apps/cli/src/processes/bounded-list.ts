/** A list that keeps its beginning and its end, and forgets the middle when it grows beyond its capacity. */
export class BoundedList<T> {
  isComplete = true;
  /** The first third, the previous one, and the one that is being filled. */
  private readonly parts: T[][] = [[]];
  private filled = 0;
  private readonly capacity: number;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  push(item: T, size = 1): void {
    if (this.filled >= this.capacity / 3) {
      this.filled = 0;
      if (this.parts.push([]) > 3) {
        this.parts.splice(1, 1);
        this.isComplete = false;
      }
    }
    this.parts.at(-1)!.push(item);
    this.filled += size;
  }

  items(): T[] {
    return this.parts.flat();
  }
}
