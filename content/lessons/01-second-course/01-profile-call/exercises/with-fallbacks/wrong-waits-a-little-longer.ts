/** @like wrong-patient */
async function getPart(url: string) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

async function loadProfile(id: number) {
  const healthyTime = sleep(150);
  const preferences = getPart(`http://preferences/${id}`).catch(() => null);
  const history = getPart(`http://history/${id}`).catch(() => null);
  const user = await Promise.race([getPart(`http://users/${id}`), sleep(195)]);
  if (!user) throw new Error("users gave no answer");
  const end = Promise.all([healthyTime, sleep(30)]).then(() => null);
  return {
    user,
    preferences: (await Promise.race([preferences, end])) ?? { theme: "default" },
    history: (await Promise.race([history, end])) ?? [],
  };
}
