/** `fetch` does not throw if an answer has an error status. Does your code treat every answer without `response.ok` as a failure? */
async function getPart(url: string) {
  const signal = AbortSignal.timeout(200);
  const response = await fetch(url, { signal });
  return response.json();
}

async function loadProfile(id: number) {
  const [user, preferences, history] = await Promise.all([
    getPart(`http://users/${id}`),
    getPart(`http://preferences/${id}`).catch(() => ({ theme: "default" })),
    getPart(`http://history/${id}`).catch(() => []),
  ]);
  return { user, preferences, history };
}
