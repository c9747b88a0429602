/** An `await` is missing. A call returns a promise, and the page needs its result. */
async function getPart(url: string) {
  const signal = AbortSignal.timeout(200);
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

async function loadProfile(id: number) {
  const preferences = getPart(`http://preferences/${id}`).catch(() => ({ theme: "default" }));
  const history = getPart(`http://history/${id}`).catch(() => []);
  const user = await getPart(`http://users/${id}`);
  return { user, preferences, history };
}
