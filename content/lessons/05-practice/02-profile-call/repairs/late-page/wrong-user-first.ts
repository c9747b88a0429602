/** Two calls of 60 ms in a row leave only 80 ms to spare. */
async function oneAfterAnother(id: number) {
  const user = await getJson(`http://users/${id}`);
  const [preferences, history] = await Promise.all([
    getJson(`http://preferences/${id}`),
    getJson(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}

playAgainst(oneAfterAnother);
