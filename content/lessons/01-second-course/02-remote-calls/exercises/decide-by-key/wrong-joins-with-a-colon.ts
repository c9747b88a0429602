/** @like wrong-shared-keys */
const decide: Decide = (table, request) => {
  const name = `${request.client}:${request.key}`;
  const entry = table.find(({ client, key }) => `${client}:${key}` === name);
  if (!entry) return "execute";
  if (entry.cents !== request.cents) return "reject";
  return entry.result === null ? "wait" : { replay: entry.result };
};
