/** Any number of clients can get the lock and never write. Does a large gap make a write outdated? */
function accepts(token: number, largestSeen: number): boolean {
  return token >= largestSeen && token <= largestSeen + 1_000;
}
