/**
 * The shop has used one key for two different payments. Only the first one is the payment that this key
 * names. How can the bank notice the mistake, and what should it answer?
 */
const decide: Decide = (table, request) => {
  const entry = table.find(({ client, key }) => client === request.client && key === request.key);
  if (!entry) return "execute";
  return entry.result === null ? "wait" : { replay: entry.result };
};
