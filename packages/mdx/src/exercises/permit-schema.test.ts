import { expect, test } from "vitest";
import { readOverview } from "../labs/overview.ts";
import { exerciseSchema } from "./schemas.ts";

const advice = 'Replace "@lightcone/protocols/raft" with "lightcone/protocols/raft".';
const imports = ["lightcone/simulation", "@lightcone/protocols/raft: append"];

test("the former name of a module in `imports` gets its replacement, in an exercise and in a lab", () => {
  const { issues } = exerciseSchema.safeParse({ id: "a", title: "A", imports }).error;
  expect(issues).toMatchObject([{ message: expect.stringContaining(advice) }]);
  const text = `---\ntitle: A\nsummary: B.\nimports: ${JSON.stringify(imports)}\n---\n`;
  const { problems } = readOverview({ file: "lab.md", text });
  expect(problems).toMatchObject([{ line: 4, hint: expect.stringContaining(advice) }]);
});
