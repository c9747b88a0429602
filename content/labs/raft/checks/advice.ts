/** What to look for, by the broken rule or the reason of a failure. A check adds advice on its own situation. */
export const commonAdvice = {
  "terms never decrease": "A term may only grow. Adopt the term of a message only if it is higher.",
  "a server keeps its vote for the whole term":
    "Two votes in one term can elect two leaders. Check the vote before you grant one, and clear it only when the term grows.",
  "votes go to candidates of the same term":
    "A vote belongs to one term. Clear it when the term grows, and refuse requests from earlier terms.",
  "votes go to candidates whose logs are up to date":
    "Such a candidate may lack committed entries. Compare the terms of the last entries first, and then their indexes, even if a snapshot has replaced them.",
  "a term has at most one leader":
    "Only a majority's votes make a leader, and only for that term. Does a leader step down when it enters a higher term?",
  "votes that count survive restarts":
    "Does durable include the term and the vote, and does sync() come before every request for votes and every vote, even a repeated one?",
  "a leader has the votes of a majority":
    "A leader that enters a new term must step down, and win a majority again. Is every vote recorded in votedFor, counted once, and only in its own term?",
  "a leader has all entries committed in earlier terms":
    "Vote only for a candidate whose log is at least as up to date as yours.",
  "a snapshot covers only committed entries":
    "The fact snapshotIndex counts discarded entries, and a server may discard only entries that it has applied.",
  "the commit index never decreases":
    "A commit is final. Ignore a commit index or a snapshot that is behind the server's own.",
  "entries are removed only if they conflict with the leader's":
    "A late append message or snapshot must not shorten the log. Remove entries only from the first one whose term differs.",
  "the commit index stays within the log":
    "A follower may lag behind its leader. Commit only as far as the message has verified the log.",
  "logs that share an entry agree up to it":
    "Logs that share an entry must agree up to it. Does a follower check both the index and the term of the entry before the new ones?",
  "a log continues its snapshot":
    "Keep the entries after a snapshot only if the log has the snapshot's last entry, with the same term.",
  "entries keep the index that their leader gave them":
    "An entry has the same index on every server. Check where you convert between indexes and positions in the array.",
  "servers commit the same entries":
    "A log may end with an old leader's entries. Does a follower check every append message, replace conflicts, and commit only what the message has verified?",
  "an entry is committed only when a majority stores it":
    "A commit needs a majority. Does the leader wait for one, and count only the index that each follower's reply names?",
  "committed entries stay on a majority":
    "A confirmed entry must stay, in the log or in a snapshot. Is every change to them on disk before the server confirms it?",
  "a leader counts copies only for entries of its own term":
    "Check the entry's term before you advance the commit index to it.",
  "another result": "Store every result in the client's session, even false, and answer a retry from there.",
  unstable:
    "Does the leader keep sending heartbeats, and does each one restart the follower's election timer?",
  "too many messages": "Send heartbeats only on a timer, at least 25 ms apart.",
  "refusal restarts the timer":
    "A candidate that can't win must not delay the others. Restart the election timer for a vote only if you grant it.",
  "ignores a higher term":
    "A leader steps down when it sees a higher term. Do replies carry the term, and does the leader check it?",
  "no election timer": "A leader that steps down needs a running election timer again.",
  "not in the log":
    "Append each write to the log, reply once it is committed, and report log and commitIndex in facts.",
  "answered without a majority": "Reply only when the entry is committed and applied.",
  "stays behind":
    "Does the leader keep sending missing entries and its commit index, and do followers adopt that index?",
  "slow repair":
    "Going back by one entry per rejection is too slow. Let the rejection say where to try next.",
  "long log":
    "Every server must replace its applied entries with a snapshot, and report snapshotIndex in facts.",
  "large disk":
    "A snapshot needs only the values and each client's latest result. Does anything in durable grow with every request?",
};
