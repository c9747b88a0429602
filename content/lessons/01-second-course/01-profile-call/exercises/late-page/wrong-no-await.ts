/** `getJson` returns a promise, and only `await` turns it into the answer. Start all three calls, and then await them before you return. */
async function oneAfterAnother(id: number) {
  const user = getJson(`http://users/${id}`);
  const preferences = getJson(`http://preferences/${id}`);
  const history = getJson(`http://history/${id}`);
  return { user, preferences, history };
}
