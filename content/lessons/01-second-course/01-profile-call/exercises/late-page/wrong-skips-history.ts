/** Each user has her own data. Does every part of the page come from its own service, in answer to a call for this `id`? */
async function oneAfterAnother(id: number) {
  const user = await getJson(`http://users/${id}`);
  const preferences = await getJson(`http://preferences/${id}`);
  const history = ["tent"];
  return { user, preferences, history };
}
