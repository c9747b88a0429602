/** The task names a fallback for each optional call. Does your code return exactly that? An object after `=>` needs parentheses: `() => ({ … })`. */
async function getPart(url: string) {
  const signal = AbortSignal.timeout(200);
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

async function loadProfile(id: number) {
  const [user, preferences, history] = await Promise.all([
    getPart(`http://users/${id}`),
    getPart(`http://preferences/${id}`).catch(() => ({
      theme: "default",
    })),
    getPart(`http://history/${id}`).catch(() => null),
  ]);
  return { user, preferences, history };
}
