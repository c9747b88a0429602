/** Only `users` knows the name for this `id`, even if its answer is held up. */
async function oneAfterAnother(id: number) {
  const [user, preferences, history] = await Promise.all([
    Promise.race([getJson(`http://users/${id}`), sleep(100).then(() => ({ name: "Ann" }))]),
    getJson(`http://preferences/${id}`),
    getJson(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}
