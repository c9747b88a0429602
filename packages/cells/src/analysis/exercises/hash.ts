/** A short hash that distinguishes texts (FNV-1a, 32 bits, and the length). It is not safe against deliberate collisions. */
export function hashText(source: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < source.length; i++) hash = Math.imul(hash ^ source.charCodeAt(i), 0x01000193);
  return `${source.length}-${(hash >>> 0).toString(16).padStart(8, "0")}`;
}
