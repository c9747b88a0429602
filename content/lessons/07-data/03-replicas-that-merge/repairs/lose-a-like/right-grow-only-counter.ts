likeGame<Counts>({
  empty: {},
  like: countOne,
  merge: mergeCounts,
  count: total,
});
