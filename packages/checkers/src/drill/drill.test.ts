import { expect, test } from "vitest";
import { defineDrill, eventSketch, field, sketch } from "./index.ts";

const drillOf = (make) => defineDrill((random) => ({ question: "?", worked: "So.", ...make(random) }));
const label = "Nodes";
const options = ["A", "B", "C"];

test.each([
  [
    field.number({ label, key: 1500, unit: "ms" }),
    ["1500", " (1 500) ms.", "1,500", "1.500", "1,5 S", "t = 1.5e3", "１５００"],
    ["1.5", "1500 s", "-1500"],
    ["", "ms", "15 00", "1(500)", "1500 kg", "1500 or 1600", "1/0", ["1500"]],
  ],
  [
    field.number({ label, key: 99.9, unit: "%", tolerance: 0.05 }),
    ["99,95%", "99.85 percent", "99,900"],
    ["99.96", "0.999%", "0"],
    ["99.9 ms", "<99.9", "0.999", "0,5"],
  ],
  [field.number({ label, key: 0.5, unit: "%" }), ["0.5"], ["0.9", "50"], ["0.005"]],
  [field.number({ label, key: 40, unit: "%", accepts: (given) => given < 50 }), ["0.4"], ["60"], []],
  [field.number({ label, key: 0.1 + 0.2 }), [".3", "3/10", "0,3 nodes"], ["3"], ["3k"]],
  [
    field.numbers({ label, key: [1, 2, 0] }),
    ["[1,2,0]", "1 2  0", "<1; 2; 0>", "1,0; 2; 0", "<1,2,0>.", "〈1，2，0〉", "b1 = (1, 2, 0)"],
    ["2 1 0"],
    ["120", "1 2 x", "1,2,0,0", "1,2 0 1"],
  ],
  [
    field.number({ label: "Nodes lost per million hours", key: -5 }),
    ["- 5 nodes"],
    ["5"],
    ["-5 million", "-5 hours"],
  ],
  [
    field.word({ label, key: "Write skew" }),
    ['"write-SKEW"', "« write skew »,", "write - skew"],
    ["read skew"],
    [" ", "()"],
  ],
  [field.word({ label, key: "2f + 1" }), ["[2 f+1]"], ["2(f + 1)", "2-f+1", "2f' + 1"], []],
  [field.word({ label, key: "é = 12" }), ["e\u0301=12"], ["é = -12", "é = 1 2"], []],
  [
    field.set({ label, key: ["A", "C"] }),
    ["{c, a}", "A and C", "<A>, ( C )", '["A","C"]'],
    ["A", "none", "A B C"],
    ["", "AC", "nodes A, C", "A or C"],
  ],
  [
    field.set({ label, key: ["node 1", "w(x)"] }),
    ["{Node1 w (x)}", "w[x]; node-1"],
    ["node 1", "node, 1, w(x)"],
    ["node1/w(x)"],
  ],
  [field.set({ label, key: [] }), ["None", "{}", "no one"], ["A"], [undefined, ",", "and"]],
  [field.choice({ label, options, key: "B" }), ["B"], ["A"], ["D", ["B"]]],
  [field.choices({ label, options, key: ["A", "C"] }), [["C", "A"]], [[], options], ["", ["A", "A"]]],
  [
    field.order({ label, options, key: options, accepts: ([first]) => first === "A" }),
    [["A", "C", "B"]],
    [["B", "A", "C"]],
    [["A"]],
  ],
])("field %# distinguishes right, wrong and unreadable answers", (only, right, wrong, unreadable) => {
  const drill = drillOf(() => ({ fields: { only } }));
  for (const [outcome, entries] of Object.entries({ right, wrong, unreadable }))
    for (const entry of entries) expect(drill.judge(1, { only: entry }).outcome, String(entry)).toBe(outcome);
});

const answer = { noneWords: "nadie, nada", andWords: "y", secondWords: "segundos", fillIn: "Completa." };
const spanish = { lang: "es", dir: "ltr", areas: { answer } } as const;

test.each([
  [field.set({ label, key: [] }), ["Nadie.", "none"], ["y"], ["", "nadie falla"]],
  [field.set({ label, key: ["Ana"] }), ["ana"], ["nadie"], ["nadie falla"]],
  [field.set({ label, key: ["todo", "nada"] }), ["todo y nada"], ["nada"], []],
  [field.set({ label, key: ["A", "C"] }), ["A y C", "A, y C", "A and C"], ["nadie", "A, C, y", "y A C"], []],
  [field.set({ label, key: ["x", "z"] }), ["x z"], ["x, y, z"], ["x y z"]],
  [field.set({ label, key: ["x", "y", "z"] }), ["x y z", "x, y y z"], ["x z"], []],
  [field.set({ label, key: ["nada"] }), ["Nada"], ["nadie"], []],
  [field.set({ label, key: ["ab"], accepts: ({ length }) => length === 1 }), ["nada"], ["none"], []],
  [
    field.number({ label, key: 1500, unit: "ms" }),
    ["1,5 segundos", "1.5 seconds", "١٥٠٠"],
    ["2 segundos"],
    ["1 kg"],
  ],
  [field.numbers({ label, key: [1, 2] }), ["1 y 2", "۱، ۲"], ["2 y 1"], ["1 o 2"]],
])("a language adds right answers to field %#, and takes none away", (only, right, wrong, unreadable) => {
  const drill = drillOf(() => ({ fields: { only } }));
  for (const [outcome, entries] of Object.entries({ right, wrong, unreadable }))
    for (const entry of entries)
      expect(drill.judge(1, { only: entry }, spanish).outcome, entry).toBe(outcome);
});

test("advice is translated, or else marked", () => {
  const only = field.number({ label, key: 1 });
  expect(only.read("", spanish)).toEqual({ advice: "Completa." });
  expect(only.read("x", spanish)).toEqual({ advice: "Write one number, in digits.", isUntranslated: true });
});

test("a judge accepts fields that are right together", () => {
  const reads = field.number({ label: "R", key: 3 });
  const writes = field.number({ label: "W", key: 3 });
  const drill = drillOf(() => ({
    fields: { reads, writes },
    judge: (answerTo) => answerTo(reads) + answerTo(writes) > 5 || "No overlap.",
  }));
  expect(drill.judge(1, { reads: "1", writes: "5" }).outcome).toBe("right");
  expect(drill.judge(1, { reads: "1", writes: "4" })).toMatchObject({
    outcome: "wrong",
    notes: [{ text: "No overlap." }],
  });
});

let calls = 0;
test.each([
  [/^$/, (key) => field.number({ label, key })],
  [/same answer, "3", in 40 of 40/, () => field.number({ label, key: 3 })],
  [/accepts/, (key) => field.number({ label, key, accepts: (given) => given >= key })],
  [
    /blind answer \(0/,
    (key) => field.numbers({ label, key: [key, 1], accepts: ([first]) => first % key === 0 && first <= key }),
  ],
  [/first option/, (key) => field.choice({ label, key: `${key}`, options: [`${key}`, "none"] })],
  [/refuses its own key/, (key) => field.number({ label, key, accepts: (given) => given > key })],
  [/two different questions/, () => field.number({ label, key: calls++ })],
  [/No reader can enter "NaN"/, (key) => field.number({ label, key: key > 80 ? NaN : key })],
  [/prints "undefined" in variant 1/, (key) => field.number({ label: `Votes for ${options[99]}`, key })],
  [/explains nothing/, (key) => field.number({ label, key, explain: () => "" })],
  [/give a whole number from 0 to 12/, (key) => field.number({ label, key, decimals: 0.1 })],
  [/did you mean "tolerance"/, (key) => field.number({ label, key, tolerence: 1 })],
])("a survey finds %s", (flaw, fieldFor) => {
  const drill = drillOf((random) => {
    const number = random.integer(1, 99);
    return { question: `${number}?`, fields: { only: fieldFor(number) } };
  });
  expect(
    drill
      .survey(40)
      .flaws.map(({ message }) => message)
      .join(),
  ).toMatch(flaw);
});

test("shuffled options do not hide that a drill repeats itself", () => {
  const drill = drillOf((random) => ({
    fields: { only: field.choice({ label, options: random.shuffle(options), key: random.pick(options) }) },
  }));
  expect(drill.survey(40).flaws).toMatchObject([{ message: expect.stringContaining("17 of its first 20") }]);
});

test("a sketch describes everything but the missing labels, and must fit a phone", () => {
  const events = [
    { name: "a", node: "A", label: "1" },
    { name: "b", node: "B", label: "2", hasField: true },
  ];
  const { description, wide } = eventSketch({
    nodes: ["A", "B"],
    events,
    messages: [{ from: "a", to: "b" }],
    cut: { A: 1 },
  });
  expect(description).toBe(
    "A has a (1). B has b. A message goes from a to b. The cut comes after 1 event of A and 0 events of B.",
  );
  expect(() => sketch({ description, wide })).toThrow("640 pixels wide on a phone");
});
