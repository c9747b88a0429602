/** A service gets more calls than there are pages. What could the page show after the first failure? */
async function getPart(url: string) {
  const signal = AbortSignal.timeout(200);
  let response = await fetch(url, { signal });
  if (!response.ok) response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`status ${response.status}`);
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
