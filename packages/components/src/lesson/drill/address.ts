import { lastPracticeSeed } from "@lightcone/diagrams/drill";
import { drillAnchor } from "../../ui/page/anchors.ts";

export const randomSeed = (): number => 1 + Math.floor(Math.random() * lastPracticeSeed);

export const isPracticeSeed = (seed: unknown): seed is number =>
  typeof seed === "number" && Number.isInteger(seed) && seed >= 1 && seed <= lastPracticeSeed;

export const variantHash = (id: string, seed: number | ""): string => `#${drillAnchor(id)}.${seed}`;

/** What the page's address has in the place of this drill's seed; null if it leads elsewhere. */
export function linkedSeed(id: string): number | null {
  const prefix = variantHash(id, "");
  return location.hash.startsWith(prefix) ? Number(location.hash.slice(prefix.length)) : null;
}
