/** The error of an optional call has failed the whole page. Which calls can the page do without, and where could you catch their errors? */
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
