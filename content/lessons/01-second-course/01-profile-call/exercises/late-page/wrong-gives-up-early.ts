/** With a holdup, the name can take 160 ms, and a profile needs it. Does your code wait that long? */
async function oneAfterAnother(id: number) {
  const [user, preferences, history] = await Promise.all([
    Promise.race([getJson(`http://users/${id}`), sleep(158).then(() => null)]),
    getJson(`http://preferences/${id}`),
    getJson(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}
