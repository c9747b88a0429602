/**
 * Once the later holder has read the count, the earlier one must not write. Does the store still know that, whatever
 * has arrived since, and does it refuse every such write?
 */
const serve: Serve = (store, request) => {
  if (request.token < store.highest) return "refused";
  return request.type === "Read" ? store : { count: request.count, highest: request.token };
};
