/**
 * A copy can arrive after any number of other payments. Does your code find its entry anywhere in the table?
 */
const decide: Decide = (table, request) => {
  const entry = table
    .slice(-1_000)
    .find(({ client, key }) => client === request.client && key === request.key);
  if (!entry) return "execute";
  if (entry.cents !== request.cents) return "reject";
  if (entry.result === null) return "wait";
  return { replay: entry.result };
};
