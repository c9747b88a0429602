/** The page shows an answer from another visit. Ask the services for each page, and if a call fails, do what the task says. */
async function getPart(url: string, signal?: AbortSignal) {
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return await response.json();
}

const lastGood = new Map<number, unknown>();
async function loadProfile(id: number) {
  const signal = AbortSignal.timeout(180);
  const [user, preferences, history] = await Promise.all([
    getPart(`http://users/${id}`, signal),
    getPart(`http://preferences/${id}`, signal).then(
      (value) => {
        lastGood.set(id, value);
        return value;
      },
      () => lastGood.get(id) ?? { theme: "default" },
    ),
    getPart(`http://history/${id}`, signal).catch(() => []),
  ]);
  return { user, preferences, history };
}
