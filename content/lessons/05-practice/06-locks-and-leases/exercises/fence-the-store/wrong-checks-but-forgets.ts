/**
 * A saved sale is missing from the count. Follow `count` and `highest` through the run. After the later holder has
 * read, what must the store remember, and for how long?
 */
const serve: Serve = (store, request) => {
  if (request.token < store.highest) return "refused";
  return request.type === "Read" ? store : { count: request.count, highest: request.token };
};
