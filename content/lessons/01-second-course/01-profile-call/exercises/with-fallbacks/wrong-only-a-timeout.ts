/**
 * The page has failed, although `users` was healthy. Do you catch the error of each call that the page can do without?
 * And can anything else end the call to `users` early?
 */
async function getPart(url: string) {
  const signal = AbortSignal.timeout(200);
  const response = await fetch(url, { signal });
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
