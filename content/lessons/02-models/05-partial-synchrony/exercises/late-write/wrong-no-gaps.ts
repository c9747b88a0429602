/** A client can get the lock and never write, so the storage doesn't see every number. Does a gap make a write outdated? */
function accepts(token: number, largestSeen: number): boolean {
  return token === largestSeen || token === largestSeen + 1;
}
