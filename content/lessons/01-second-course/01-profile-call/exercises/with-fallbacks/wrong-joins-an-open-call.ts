/**
 * A call that is still open belongs to an earlier visit, and so does its answer or its failure. Does each page
 * make calls of its own?
 */
const openCalls = new Map<string, Promise<unknown>>();

function getPart(url: string) {
  const call = openCalls.get(url) ?? ask(url).finally(() => openCalls.delete(url));
  openCalls.set(url, call);
  return call;
}

async function ask(url: string) {
  const signal = AbortSignal.timeout(180);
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
    getPart(`http://history/${id}`).catch(() => []),
  ]);
  return { user, preferences, history };
}
