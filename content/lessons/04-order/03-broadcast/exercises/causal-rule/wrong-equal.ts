/** Counts only grow. What if they are equal to the sender's, and what if the receiver has seen more? */
const causal: Rule = (post, counts) => Object.keys(counts).every((node) => post.seen[node] === counts[node]);
