import { fails, judge } from "lightcone/checkers/judge";

const _hot = ["cat", "goal", "launch"];
const _fans = (post: string, count: number) =>
  upTo(count).map((i) => (post === "launch" ? `fan${i}@example.org` : `${post} fan ${i}`));

/** Stores 100 likes for each post, each of them `times` times, and reads the totals. */
const _counts = (times: number, hot = _hot, others = ["lunch", "rain"]) => {
  const posts = [...hot, ...others];
  const sets = new Map<string, Set<string>>();
  for (const post of posts)
    for (const user of upTo(times).flatMap(() => _fans(post, 100))) {
      const key = writeKey(post, user, hot.includes(post));
      sets.set(key, (sets.get(key) ?? new Set<string>()).add(user));
    }
  for (const post of posts) {
    const total = readKeys(post, hot.includes(post)).reduce(
      (sum, key) => sum + (sets.get(key)?.size ?? 0),
      0,
    );
    if (total !== 100)
      return fails(`100 users like "${post}", but the read counts ${total}.`, {
        reason: total < 100 ? "few" : "many",
      });
  }
  return true;
};

judge({
  "five posts with unrelated names each count exactly their own likes": () => _counts(1),
  "a like that is sent twice counts once": () => _counts(2),
  "no node gets more than 1,000 of a hot post's 3,000 likes": () => {
    for (const post of _hot) {
      const keys = _fans(post, 3_000).map((user) => writeKey(post, user, true));
      const load = upTo(16).map(() => 0);
      for (const key of keys) load[hash(key) % 16]! += 1;
      const most = Math.max(...load);
      if (most > 1_000)
        return fails(`One node gets ${most} likes of "${post}", from users such as "${_fans(post, 1)[0]}".`, {
          reason: new Set(keys).size === 1 ? "one" : "several",
        });
    }
    return true;
  },
  "a read of a hot post uses at most 32 keys": () => {
    const most = Math.max(..._hot.map((post) => readKeys(post, true).length));
    return most <= 32 || fails(`It uses ${most} keys.`, { reason: "many" });
  },
  "a read of any other post uses one key": () => {
    const { length } = readKeys("lunch", false);
    return length === 1 || fails(`It uses ${length} keys.`, { reason: "several" });
  },
  "the posts post1, post11 and post12 each count exactly their own likes": () =>
    _counts(1, ["post1", "post11"], ["post12"]),
});
