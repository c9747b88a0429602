/** The name from which the variants of a question are drawn. A split of one of our lessons must not change an earlier exam. */
import { findLesson, ownerOf, type Course } from "@lightcone/mdx";

/** Release 1.2.0 knew these splits, and drew a moved question from its present name. Never add to this list. */
const splitsBefore130 = new Map([
  ["system-models", ["safety-and-liveness"]],
  ["synchronous", ["clocks"]],
  ["crash-stop", ["choosing-timeouts"]],
  ["time-and-order", ["clocks"]],
  ["transactions", ["serializability"]],
  ["raft", ["raft-clients", "etcd"]],
  ["tcp", ["tcp-speed", "tcp-in-production"]],
]);

/** Our lesson gets a prefix if the course has another one with its slug. */
const ownSlugIn = (name: string) => ownerOf(name).replace(/^lightcone-/, "");

/** `written` is the name in the command, and `present` is the name that the question has today. */
export function seedNameOf(course: Course, written: string, present: string): string {
  const former = findLesson(course, ownerOf(written));
  const isOurs = course.builtIn === true || former?.from !== undefined;
  const isEarlySplit = splitsBefore130.get(ownSlugIn(written))?.includes(ownSlugIn(present)) ?? false;
  return isOurs && !isEarlySplit ? written : present;
}
