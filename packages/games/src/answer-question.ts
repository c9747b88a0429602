import type { Answer, GameQuestion } from "@lightcone/contract";
import type { Meter, Run } from "@lightcone/simulation";
import { answerAttack } from "./answer.ts";
import { answerEndlessTimers } from "./endless-timers.ts";
import { answerReplay } from "./replay.ts";
import { answerReview } from "./review.ts";
import { answerCases } from "./needless-cases.ts";

/** Answers a question about the runs of a picture. Null if it is about no game among them. */
export function answerQuestion(runs: readonly Run[], question: GameQuestion, meter: Meter): Answer | null {
  switch (question.kind) {
    case "attack":
      return answerAttack(runs, question, meter);
    case "replay": {
      const data = answerReplay(runs, question, meter);
      return data && { type: "replay", data };
    }
    case "review":
      return { type: "review", data: answerReview(runs, question, meter) };
    case "cases":
      return { type: "cases", data: answerCases(runs, meter) };
    case "endlessTimers":
      return { type: "endlessTimers", data: answerEndlessTimers(runs, meter) };
  }
}
