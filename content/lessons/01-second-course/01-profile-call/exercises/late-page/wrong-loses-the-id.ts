/** The service has found nothing at this address. Does each address end with the value of `id`? */
async function oneAfterAnother(id: number) {
  const [user, preferences, history] = await Promise.all(
    ["users", "preferences", "history"].map((s) => getJson(`http://${s}/id`)),
  );
  return { user, preferences, history };
}
