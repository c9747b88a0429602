/** One copy can bring the news of thousands of likes. Can yours hold them all, and does your merge count them? */
const likeCounter: LikeCounter<number> = {
  empty: 0,
  like: (mine) => mine + 1,
  merge: (mine) => mine + 1,
  count: (mine) => mine,
};
