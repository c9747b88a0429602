/**
 * After a write, the store no longer knows the highest token. Does every state that `serve` returns have both
 * fields?
 */
const serve: Serve = (store, request) => {
  if (request.token < store.highest) return "refused";
  if (request.type === "Read") {
    return { count: store.count, highest: request.token };
  }
  return { count: request.count } as Store;
};
