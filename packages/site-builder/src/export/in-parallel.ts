/** Works on at most `width` items at once. After a failure it starts no more work, and rejects when the running work has ended. */
export async function inParallel<Item>(
  items: readonly Item[],
  width: number,
  work: (item: Item) => Promise<unknown>,
): Promise<void> {
  const queue = items.values();
  const errors: unknown[] = [];
  const drain = async () => {
    for (const item of queue) if (errors.length === 0) await work(item).catch((error) => errors.push(error));
  };
  await Promise.all(Array.from({ length: width }, drain));
  if (errors.length > 0) throw errors[0];
}
