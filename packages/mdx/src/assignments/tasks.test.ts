import { expect, test } from "vitest";
import { tasksOf } from "./tasks.ts";

test.each([
  [false, "Raft, Etappe 2: Log"],
  [true, "Raft, stage 2: Log"],
])("an assigned stage is named in the language of its lab (reused: %s)", (reuse, title) => {
  const lab = { name: "raft", title: "Raft", reuse, stages: [{ id: "log", number: 2, title: "Log" }] };
  const german = { lang: "de", areas: { site: { assignedStage: "{lab}, Etappe {number}: {title}" } } };
  expect(tasksOf({ exercises: {}, labs: { "raft/log": 1 } }, [], [lab], german)).toMatchObject([{ title }]);
});
