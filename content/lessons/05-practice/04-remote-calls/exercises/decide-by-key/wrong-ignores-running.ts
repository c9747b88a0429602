/** What does an entry without a result mean? */
const decide: Decide = (table, request) => {
  const entry = table.find(({ client, key }) => client === request.client && key === request.key);
  if (!entry || entry.result === null) return "execute";
  if (entry.cents !== request.cents) return "reject";
  return { replay: entry.result };
};
