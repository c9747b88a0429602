/** Each `await` ends before the next call begins. */
async function oneAfterAnother(id: number) {
  const [user, preferences, history] = await Promise.all([
    await getJson(`http://users/${id}`),
    await getJson(`http://preferences/${id}`),
    await getJson(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}

playAgainst(oneAfterAnother);
