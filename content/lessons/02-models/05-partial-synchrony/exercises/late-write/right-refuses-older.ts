function accepts(token: number, largestSeen: number): boolean {
  if (largestSeen > token) return false;
  return true;
}
