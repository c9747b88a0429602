/** The function must return `{ user, preferences, history }`, with the answer of `users` as its `user`. */
async function oneAfterAnother(id: number) {
  return Promise.all(["users", "preferences", "history"].map((name) => getJson(`http://${name}/${id}`)));
}
