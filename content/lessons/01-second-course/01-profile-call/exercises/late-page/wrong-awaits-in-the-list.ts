/** Two calls of 60 ms in a row leave only 80 ms for a holdup. Have both of them started when your code first waits for one? */
async function oneAfterAnother(id: number) {
  const [user, preferences, history] = await Promise.all([
    await getJson(`http://users/${id}`),
    await getJson(`http://preferences/${id}`),
    await getJson(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}
