/**
 * Edits the starters of the lesson on the fallacies, and reads what their scenes say. The typical answers are stored beside
 * the lesson, where `lightcone check` judges them.
 */
import { library } from "@lightcone/cells/library";
import { piecesOf } from "@lightcone/mdx";
import { createNotebook, parseCell } from "@lightcone/cells";
import { toTestId } from "@lightcone/cells/exercises";
import { opponentModule } from "@lightcone/cells/module-names";
import { executeChain } from "@lightcone/cells/runtime";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { afterAll, describe, expect, test, vi } from "vitest";
import { realLesson } from "./fixtures/real-course.ts";

const lesson = await realLesson("fallacies");
const imports = lesson.cells.flatMap(({ source }) => parseCell(source).cell.imports);
await library.load([opponentModule, ...imports.map(({ module }) => module)]);

const folder = join(import.meta.dirname, "../../../content/lessons/00-first-course/02-fallacies/exercises");
const fileOf = (exercise: string, name: string) => readFileSync(join(folder, exercise, name), "utf8");

afterAll(() => vi.unstubAllGlobals());

/** Replacements in the starter of an exercise. */
type Edit = [before: string | RegExp, after: string][];

function edited(source: string, edit: Edit): string {
  return edit.reduce((code, [before, after]) => {
    expect(code).toMatch(before);
    return code.replace(before, () => after);
  }, source);
}

/** Runs the scene of an exercise with an edit of its starter, or with a whole answer. */
function resultAfter(
  exercise: string,
  edit: Edit | string,
  inputs = {},
  { isCheck = false, effort = 0.2 } = {},
) {
  vi.stubGlobal("fetch", undefined); // services refuse to run beside a real network
  const { scene, start, test: judging } = lesson.exercises.find(({ id }) => id === exercise);
  const source = typeof edit === "string" ? edit : edited(start.text, edit);
  const chosen = lesson.inputs.map((input) => ({ ...input, value: inputs[input.name] ?? input.value }));
  const pieces = piecesOf({ ...lesson, inputs: chosen }).map((piece) =>
    piece.id === exercise ? { id: exercise, source, isNodeMemory: true } : piece,
  );
  const chain = createNotebook(pieces)
    .getChain(scene)
    .map((id) =>
      isCheck && id === scene
        ? { id: toTestId(exercise), source: judging.text }
        : pieces.find((piece) => piece.id === id),
    );
  const { seed, budget } = lesson.cells.find(({ id }) => id === scene);
  const request = { chain, seed, budget, ...(isCheck && { opponent: { effort } }) };
  return executeChain(request, { library, realm: runInNewContext("globalThis") });
}

function appearanceAfter(exercise: string, edit: Edit | string, inputs = {}) {
  const { error, outputs } = resultAfter(exercise, edit, inputs);
  expect(error).toBeNull();
  const { appearance } = outputs[0].shown.data;
  expect(appearance.mistakes).toBeUndefined();
  return appearance;
}

const settled = "settled";

/** The sentence of the first check that fails in the scene's picture. */
function verdictAfter(exercise: string, edit: Edit | string, inputs = {}): string {
  const { checks } = appearanceAfter(exercise, edit, inputs);
  return checks.find(({ failure }) => failure)?.failure.says ?? settled;
}

/** The first failed finding of Check, which also tries generated scenarios. */
function failureOfCheck(exercise: string, edit: Edit | string, effort?: number) {
  const { error, outputs } = resultAfter(exercise, edit, {}, { isCheck: true, effort });
  expect(error).toBeNull();
  const { passes, findings } = outputs[0].shown.data;
  const failure = findings.find((finding) => !finding.passes);
  expect(passes).toBe(failure === undefined);
  return failure;
}

/** Marks an answer that already fails on Ann's own day, which the scene draws. Only Check refutes the others. */
const today = /^(Ann|At|With \d|Her|Looking|Mallory|The)/;

type Ticket = {
  exercise: string;
  /** The first line of the function that answers Ann. */
  head: string;
  /** The right answer on the day of the ticket. */
  answer: string;
  /** What Check says if the shop gives that answer to everybody. */
  invented: RegExp;
  /** The verdict on the starter, and the red boxes of its figure. */
  complaint: string;
  red: string[];
  /** The edit that the last hint suggests. The hint must contain its code. */
  hinted: Edit;
  /** What the hint says, if it gives no code. */
  hintWords?: string;
  right: Record<string, Edit>;
  /** The verdict, the edit, and perhaps the refusal that a caption of Ann's own day must quote. */
  wrong: Record<string, [verdict: RegExp, edit: Edit, refusal?: string]>;
};

/** Declares a variable at the top of an answer, where it is the shop's memory. */
const remembering = (declaration: string): Edit[number] => [/^/, `${declaration}\n`];

const spend = `const url = \`http://bank/vouchers/\${voucher.id}\`;
  const response = await fetch(url, { method: "POST" });
  if (!response.ok) return "already spent";`;
const afterSignature = /(?<=return "forged";)/;
const ship = 'await fetch("http://stock/parcels", post);';
const shipLine = `const response = ${ship}`;
const refund = 'await fetch("http://bank/refunds", post);';
const beforeCount = /(?<=lampsLeft\(\) \{)/;
const lookup = /const lookup[^]*?json\(\);/;
const findHost = 'await (await fetch("http://catalog/hosts/lamps")).json()';
const countAt = (host: string) => `await (await fetch(\`http://${host}/lamps\`)).json()`;
const changingHost: Edit[number] = ["const host", "let host"];
const spendingAt = (id: string): Edit => [[afterSignature, spend.replace("${voucher.id}", id)]];
const transferUrl = "`http://bank/transfers/${order}`";
const waitingUrl = "`http://bank/transfers/${order}?wait`";

const tickets: Record<string, Ticket> = {
  "latency is zero": {
    exercise: "total-spent",
    head: "totalSpent() {",
    answer: "1147 dollars",
    invented: /Her \d+ payments add up to \d+ dollars, but Ann reads “1147 dollars”\.$/,
    complaint: "At 150 ms a message, Ann waits 1.8 s, while the shop makes 5 calls for 50 payments.",
    red: ["✗ 1.8 s for 6 round trips"],
    hinted: [["size=10", "size=100"]],
    right: {
      "large pages, in the reader's own words": [
        ["size=10", "size=100"],
        [/`.{8} dollars`/, '`You have spent $${String(total).replace(/(?=...$)/, ",")}.00 in all.`'],
      ],
      "remembers the full pages": [
        remembering("const known = [];"),
        ["size=10", "size=100"],
        ["await fetch(url)", "known[page] ? Response.json(known[page]) : await fetch(url)"],
        ["page = answer.nextPage", "if (answer.nextPage) known[page] = answer; page = answer.nextPage"],
      ],
    },
    wrong: {
      "at most two large pages": [
        /^Her 10050 payments add up to 231145 dollars, but \w+ reads “4594 dollars”\.$/,
        [
          ["size=10", "size=100"],
          ["page !== null", "page !== null && page <= 2"],
        ],
      ],
      "too large a page, whose refusal counts as empty": [
        today,
        [
          ["size=10", "size=1000"],
          ["const answer =", 'if (!response.ok) return "0 dollars"; const answer ='],
        ],
        "size must be 1 to 100",
      ],
      "a total that grows with each question": [
        /^Her 50 payments add up to 1147 dollars, but Bea reads “2294 dollars”\.$/,
        [["size=10", "size=100"], ["let total = 0;", ""], remembering("let total = 0;")],
      ],
      "only the first page": [today, [["answer.nextPage", "null"]]],
    },
  },
  "bandwidth is infinite": {
    exercise: "search",
    head: "search(kind: string) {",
    answer: "Arc, Halo, Luna",
    invented: /Ann reads “Arc, Halo, Luna”\. .* is missing\.$/,
    complaint: "With 1000 chairs in the catalog, Ann waits 6 s, while the shop fetches 1014 products.",
    red: ["✗ 6 s for 3 lamps"],
    hinted: [['"http://catalog/products"', "`http://catalog/products?kind=${kind}`"]],
    right: {
      "a list in place of a text": [
        ['/products"', '/products?kind=" + kind'],
        ['names.join(", ")', "names"],
      ],
    },
    wrong: {
      "always lamps": [
        /^Looking for (chair|desk)s, \w+ reads “”\. .* is missing\.$/,
        [['/products"', '/products?kind=lamp"']],
      ],
      "a hundred of a kind": [
        /^Looking for chairs, .* Chair 101 is missing\.$/,
        [['/products"', '/products?limit=100&kind=" + kind']],
      ],
      "remembers each search": [
        /^Looking for lamps, Bea reads .* isn't among the lamps of that moment\.$/,
        [
          remembering("const known = {};"),
          ['/products"', '/products?kind=" + kind'],
          ["return names", "return known[kind] ??= names"],
        ],
      ],
      "quotes in place of backticks": [today, [['/products"', '/products?kind=${kind}"']]],
    },
  },
  "the network is secure": {
    exercise: "redeem",
    head: "address: string) {",
    answer: "lamp sent",
    invented: /Ann's voucher is good for one lamp, and 0 lamps went to Elm Street\.$/,
    complaint: "Mallory sends a copy of voucher 7 after 500 ms, and gets a lamp.",
    red: ["✗ lamp 2 to the thief"],
    hinted: [[afterSignature, spend]],
    right: {
      "a set of its own, beside the bank": [
        remembering("const used = new Set();"),
        [afterSignature, `if (used.has(voucher.id)) return "already spent"; used.add(voucher.id); ${spend}`],
      ],
    },
    wrong: {
      "the whole voucher as its id": [today, spendingAt("${voucher}"), "no such voucher"],
      "a misspelled id": [today, spendingAt("${voucher.ID}"), "no such voucher"],
      "the same id for all": [
        /^Bea's voucher is good for one lamp, and 0 lamps went to 2 Elm Street\.$/,
        spendingAt("7"),
      ],
      "no method": [
        today,
        [[afterSignature, 'await fetch("http://bank/vouchers/" + voucher.id);']],
        "takes POST, not GET",
      ],
      "one address for all": [
        /^Ann's voucher is good for one lamp, and 0 lamps went to 1 Elm Street\.$/,
        [
          [afterSignature, spend],
          ["body: address", 'body: address === "Mill Lane" ? address : "Elm Street"'],
        ],
      ],
      "blocks the thief's address": [
        /^Bea sends a copy of voucher 7 after .*, and gets a lamp\.$/,
        [[afterSignature, 'if (address === "Pier Road") return "no";']],
      ],
    },
  },
  "topology doesn't change": {
    exercise: "start-shop",
    head: "lampsLeft() {",
    answer: "50 in stock",
    invented: /has the (49|0) lamps, but Ann reads “50 in stock”\.$/,
    complaint: "The depot has the 50 lamps, but Ann reads “0 in stock”.",
    red: ["✗ misses the 50 lamps at depot"],
    hinted: [
      [lookup, ""],
      [
        beforeCount,
        'const lookup = await fetch("http://catalog/hosts/lamps"); const host = await lookup.json();',
      ],
    ],
    hintWords: "Move the two lines that find `host` to the top of `lampsLeft`",
    right: {
      "an address that is renewed every minute": [
        changingHost,
        ["return lampsLeft;", `setInterval(async () => (host = ${findHost}), 60_000); return lampsLeft;`],
      ],
      "an address that counts as expired until the first lookup": [
        [lookup, 'let host = ""; let checkedAt = 0;'],
        [beforeCount, `if (Date.now() > checkedAt + 45_000) { host = ${findHost}; checkedAt = Date.now(); }`],
      ],
    },
    wrong: {
      "a lookup only until the first move": [
        /^The stock has the 50 lamps, but .* reads “12 in stock”\.$/,
        [changingHost, [beforeCount, `if (host === "stock") host = ${findHost};`]],
      ],
      "an address whose lifetime begins anew with each use": [
        /^The depot has the 50 lamps, but .* reads “12 in stock”\.$/,
        [
          remembering("let usedAt = 0;"),
          changingHost,
          [beforeCount, `if (Date.now() > usedAt + 30_000) host = ${findHost}; usedAt = Date.now();`],
        ],
      ],
      "remembers the count": [
        /^The \w+ has the 49 lamps, but Bea reads “50”\.$/,
        [remembering("let count;"), [beforeCount, `return (count ??= ${countAt(`\${${findHost}}`)});`]],
      ],
      "a new lookup only if there are no lamps": [
        /^The depot has the 50 lamps, but Bea reads “12 in stock”\.$/,
        [changingHost, [beforeCount, `if ((${countAt("${host}")}) === 0) host = ${findHost};`]],
      ],
      "the depot, unless it's empty": [
        /^The stock has the 50 lamps, but Ann reads “12 in stock”\.$/,
        [changingHost, [beforeCount, `if ((${countAt("depot")}) > 0) host = "depot";`]],
      ],
      "the larger number": [
        /^The \w+ has the 50 lamps, but Ann reads “70”\.$/,
        [[beforeCount, `return Math.max(${countAt("depot")}, ${countAt("stock")});`]],
      ],
    },
  },
  "there is one administrator": {
    exercise: "buy",
    head: "buy() {",
    answer: "sold out",
    invented: /The lamp was there, .* but Ann doesn't get it\.$/,
    complaint: "The bank has taken $20, and Ann gets no lamp.",
    red: ["✗ paid $20 for no lamp"],
    hinted: [[/(?<=parcels", post\);)/, `if (!response.ok) { ${refund} return "sold out"; }`]],
    right: {
      "ships first, and charges only if that works": [
        [shipLine, ""],
        ["// lasts for a minute", `if (!(${ship.slice(0, -1)}).ok) return "sold out";`],
      ],
    },
    wrong: {
      "remembers that the lamps are sold out": [
        /^The lamp was there, .* but (Bea|Cleo) doesn't get it\.$/,
        [
          remembering("let isSoldOut = false;"),
          [
            shipLine,
            `if (isSoldOut || !(${ship.slice(0, -1)}).ok) { isSoldOut = true; ${refund} return "sold out"; }`,
          ],
        ],
      ],
      "refunds without a method": [
        today,
        [
          [
            shipLine,
            `if (!(${ship.slice(0, -1)}).ok) { await fetch("http://bank/refunds"); return "sold out"; }`,
          ],
        ],
        "takes POST, not GET",
      ],
      "ships first, whatever the stock answers": [
        /^The bank has taken \$40, and the customers get 1 lamp for \$20\.$/,
        [
          [shipLine, ""],
          ["// lasts for a minute", ship],
        ],
      ],
      "always refunds": [
        /^The bank has taken \$0, and Ann gets 1 lamp for \$20\.$/,
        [[/return "on its way";/, `${refund} return "sold out";`]],
      ],
      "gives the lamp away": [today, [['await fetch("http://bank/charges", post);', ""]]],
    },
  },
  "transport cost is zero": {
    exercise: "await-transfer",
    head: "awaitTransfer(order: string) {",
    answer: "thank you",
    invented: /so the shop has thanked Ann too early\.$/,
    complaint: "Her money arrives after 8 s, and the bank bills 45 cents for this order.",
    red: ["✗ 45 cents for 45 calls"],
    hinted: [[transferUrl, waitingUrl]],
    right: {
      "a second's pause between long polls": [
        [transferUrl, waitingUrl],
        ["sleep(100)", "sleep(1000)"],
      ],
    },
    wrong: {
      "the same order for all": [
        /^Her money arrives after 8 s, but Ann gets no proper answer\.$/,
        [[transferUrl, '"http://bank/transfers/order-17?wait"']],
      ],
      "a long pause between long polls": [
        /^Her money arrives after .*, but Ann hears of it 5\.2 s later\.$/,
        [
          [transferUrl, waitingUrl],
          ["sleep(100)", "sleep(5000)"],
        ],
      ],
      "a pause of two seconds, whose miss is rounded upward": [
        /^Her money arrives after .*, but Ann hears of it 2\.2 s later\.$/,
        [
          [transferUrl, waitingUrl],
          ["sleep(100)", "sleep(2000)"],
        ],
      ],
      "gives up after five long polls": [
        /^Her money arrives after .*, but Ann reads “undefined”\.$/,
        [
          [transferUrl, waitingUrl],
          ["while (true)", "for (let call = 1; call <= 5; call++)"],
        ],
      ],
      "remembers that somebody has paid": [
        /^Her money arrives after .*, so the shop has thanked Bea too early\.$/,
        [
          remembering("let isPaid = false;"),
          [transferUrl, waitingUrl],
          ["while (true) {", 'while (true) { if (isPaid) return "thank you";'],
          ['status === "paid"', '(isPaid = status === "paid")'],
        ],
      ],
      "a longer pause": [
        /^Her money arrives after .*, but Ann hears of it 2\.\d s later\.$/,
        [["sleep(100)", "sleep(2000)"]],
      ],
      "guesses when the money comes": [
        /^Her money arrives after 23 s, so the shop has thanked Ann too early\.$/,
        [["while (true) {", 'while (true) { await sleep(8100); return "thank you";']],
      ],
    },
  },
  "the network is homogeneous": {
    exercise: "track",
    head: "track(order: string) {",
    answer: "in the van",
    invented: /Her parcel is in van 10, but Ann reads “in the van”\.$/,
    complaint: "Her parcel is 9007199254740993, but the shop asked for 9007199254740992, which is Bob's.",
    red: ["✗ …0993 to …0992", "✗ Bob's parcel, not Ann's"],
    hinted: [["details.parcel", "details.parcelText"]],
    right: {
      "reads only answers that are declared as JSON": [
        [
          "await first.json()",
          'first.headers.get("Content-Type") === "application/json" && (await first.json())',
        ],
        ["details.parcel", "details.parcelText"],
      ],
    },
    wrong: {
      "converts the rounded number": [today, [["details.parcel", "String(details.parcel)"]]],
      "turns the text into a number": [today, [["details.parcel", "Number(details.parcelText)"]]],
      "the same order for all": [
        /^Her parcel is in van 10, but Ann reads “no news of that parcel”\.$/,
        [
          ["details.parcel", "details.parcelText"],
          ["${order}", "order-17"],
        ],
      ],
      "remembers the parcel's number": [
        /^Her parcel is in van 11, but Bea reads “in van 10”\.$/,
        [remembering("let parcel;"), ["details.parcel", "(parcel ??= details.parcelText)"]],
      ],
      "remembers where each parcel was": [
        /^Her parcel is in van 11, but Bea reads “in van 10”\.$/,
        [
          remembering("const known = {};"),
          ["details.parcel", "details.parcelText"],
          ["return await", "return known[order] ??= await"],
        ],
      ],
    },
  },
};

const withoutSpaces = (code: string) => code.replaceAll(/\s/g, "");

describe.each(Object.entries(tickets))("%s", (_fallacy, ticket) => {
  const { exercise, head, answer, invented, complaint, red, hinted, hintWords, right, wrong } = ticket;
  const verdictOn = (edit: Edit) => verdictAfter(exercise, edit);
  const checkOn = (edit: Edit, effort?: number) => failureOfCheck(exercise, edit, effort)?.says ?? settled;
  const beginningWith = (code: string): Edit => [[head, `${head} ${code}`]];
  const [, backend] = /http:\/\/(\w+)/.exec(fileOf(exercise, "start.ts"));
  const redAfter = (edit: Edit) =>
    JSON.stringify(appearanceAfter(exercise, edit).views).match(/✗[^"]*/g) ?? [];

  test("the starter earns the complaint, and its figure shows why", () => {
    expect(verdictOn([])).toBe(complaint);
    expect(new Set(redAfter([]))).toEqual(new Set(red));
  });

  test("the actors have their usual places, which give them their colors", () => {
    const { data } = resultAfter(exercise, []).outputs[0].shown;
    expect(data.nodes.slice(0, 4)).toEqual(["shop", "catalog", "stock", "bank"]);
  });

  test("the last hint's repair settles it, and leaves nothing red", () => {
    const hint = fileOf(exercise, "hints.md").split("\n---\n").at(-1);
    for (const words of hintWords ? [hintWords] : hinted.map(([, code]) => code))
      expect(withoutSpaces(hint)).toContain(withoutSpaces(words));
    expect(verdictOn(hinted)).toBe(settled);
    expect(redAfter(hinted)).toEqual([]);
    expect(checkOn(hinted)).toBe(settled);
  });

  test.each(Object.entries(right))("right: %s", (_, edit) => {
    expect(verdictOn(edit)).toBe(settled);
    expect(checkOn(edit)).toBe(settled);
  });

  test("the right answers also withstand the opponent's full effort", { tags: "deep" }, () => {
    for (const [name, edit] of Object.entries({ hinted, ...right }))
      expect(checkOn(edit, 1), name).toBe(settled);
  });

  test.each(Object.entries(wrong))("wrong: %s", (_, [verdict, edit, refusal]) => {
    expect(verdict === today ? verdictOn(edit) : checkOn(edit, 1)).toMatch(verdict);
    if (refusal) expect(JSON.stringify(appearanceAfter(exercise, edit).narration)).toContain(refusal);
  });

  test("wrong: invents the answer", () =>
    expect(checkOn(beginningWith(`return "${answer}";`))).toMatch(invented));

  test("wrong: asks, but invents the answer", { tags: "deep" }, () =>
    expect(checkOn(beginningWith(`await fetch("http://${backend}/"); return "${answer}";`))).toMatch(
      invented,
    ),
  );

  test.each([
    ["refuses everything", 'return "sorry";'],
    ["returns nothing", "return;"],
    ["throws", `throw new Error("${answer}");`],
    ["never answers", "await new Promise(() => {});"],
  ])("wrong: %s", (_, code) => expect(verdictOn(beginningWith(code))).not.toBe(settled));
});

test.each<[string, Edit, RegExp]>([
  [
    "await-transfer",
    [[transferUrl, '"http://bank/transfers/order-17?wait"']],
    /“GET \/transfers\/order-17\?wait” .* "no such order"/,
  ],
  [
    "track",
    [
      ["details.parcel", "details.parcelText"],
      ["${order}", "order-17"],
    ],
    /“GET \/orders\/order-17” .* "no such order"/,
  ],
])("the story of %s names a call that a route has refused", (exercise, edit, refusal) => {
  expect(failureOfCheck(exercise, edit).account.clues).toMatch(refusal);
});

test.each<[string, string, Edit | string, string]>([
  [
    "begins with a refused call, and names it in full",
    "redeem",
    [[afterSignature, spend.replace("/vouchers/", "/voucher/")]],
    `The call “POST /voucher/7” to bank gets the status 404: "there is no /voucher/7; try POST /vouchers/:id". Ann's voucher is good for one lamp, and 0 lamps went to Elm Street.`,
  ],
  [
    "begins with Ann's own day",
    "buy",
    fileOf("buy", "wrong-keeps-money.ts"),
    "The bank has taken $20, and Ann gets no lamp.",
  ],
])("Check %s", (_, exercise, edit, verdict) => expect(failureOfCheck(exercise, edit).says).toBe(verdict));

const crashesIn = ({ shows }) =>
  shows.data.events.filter(({ kind }) => kind === "crash").map(({ node }) => shows.data.nodes[node]);

test("Check restarts the shop after it has promised a parcel for later", () => {
  const failure = failureOfCheck("redeem", [
    [afterSignature, spend],
    [
      'await fetch("http://stock/parcels", parcel)',
      'setTimeout(() => fetch("http://stock/parcels", parcel), 1000)',
    ],
  ]);
  expect(failure.says).toBe("Ann's voucher is good for one lamp, and 0 lamps went to 1 Elm Street.");
  expect(crashesIn(failure)).toEqual(["shop"]);
});

test("a set of used vouchers fails only after a restart, and the verdict says why", () => {
  const answer = fileOf("redeem", "wrong-own-set.ts");
  expect(verdictAfter("redeem", answer)).toBe(settled);
  const failure = failureOfCheck("redeem", answer);
  expect(failure.says).toMatch(/^Bea sends a copy .* The restart has erased the shop's variables\.$/);
  expect(crashesIn(failure)).toEqual(["shop"]);
});

test.each([
  ["latency is zero", { oneWayMs: 1 }, { oneWayMs: 140 }],
  ["bandwidth is infinite", { chairCount: 10 }, { chairCount: 2_000 }],
])("%s: the slider changes the run, but the laptop's conditions are no repair", (fallacy, laptop, other) => {
  const { exercise, hinted, complaint } = tickets[fallacy];
  expect(verdictAfter(exercise, [], laptop)).toMatch(/^These conditions hide the mistake/);
  expect(verdictAfter(exercise, [], other)).toMatch(
    /^(At 140 ms a message|With 2000 chairs in the catalog), Ann waits/,
  );
  expect(verdictAfter(exercise, [], other)).not.toBe(complaint);
  for (const inputs of [laptop, other]) expect(verdictAfter(exercise, hinted, inputs)).toBe(settled);
});

test.each<[string, Edit, string[], string]>([
  ["latency is zero", [["size=10", "size=1000"]], ["round trip"], "400: size must be 1 to 100"],
  [
    "topology doesn't change",
    [[beforeCount, "await self.start();"]],
    ["lamps are at", "has"],
    "GET /hosts/lamps",
  ],
  [
    "the network is secure",
    [[afterSignature, spend.replace("const response", "response")]],
    ["spent"],
    "POST /vouchers/7",
  ],
])("%s: a run that throws keeps its cards and labels", (fallacy, edit, fields, label) => {
  const { exercise } = tickets[fallacy];
  const { error, outputs } = resultAfter(exercise, edit);
  expect(error.cell).toBe(exercise);
  const { views, labels } = outputs[0].shown.data.appearance;
  expect(new Set(views.parts.map(([name]) => name))).toEqual(new Set(["waits for", ...fields]));
  expect(labels).toContain(label);
});
