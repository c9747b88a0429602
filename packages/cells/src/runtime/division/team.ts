import type { WorkerPool } from "./worker-pool.ts";
import type { Answer, Part } from "./work.ts";

/**
 * Lets all helpers of a pool do the first work without an answer together. After each round, every member gets the
 * messages of all. If there is only one helper, or the team gives up, the cell's worker must do the work. It also
 * does if the budget ends, so that a partial result does not depend on the size of the team.
 */
export async function runTeam(pool: WorkerPool, answers: readonly Answer[]): Promise<Answer> {
  const { size } = pool;
  if (size < 2) return "here";
  const team = Array.from({ length: size }, () => pool.acquire(answers));
  try {
    for (let messages: readonly Int32Array[] = []; ;) {
      const replies = await Promise.all(
        team.map(async (helper, member) => (await helper.play?.({ member, size, messages })) ?? failed),
      );
      const end = replies.find((reply): reply is Part => "kind" in reply);
      if (end !== undefined) return end.kind === "done" ? { texts: [end.text], events: end.events } : "here";
      messages = replies as Int32Array[];
    }
  } finally {
    for (const helper of team) helper.release();
  }
}

const failed: Part = { kind: "failed" };
