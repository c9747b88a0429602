async function getPart(url: string) {
  const response = await fetch(url);
  // `ok` is false if the answer has an error status.
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

async function loadProfile(id: number) {
  const [user, preferences, history] = await Promise.all([
    getPart(`http://users/${id}`),
    getPart(`http://preferences/${id}`),
    getPart(`http://history/${id}`),
  ]);
  return { user, preferences, history };
}
