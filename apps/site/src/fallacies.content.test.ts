/** Repairs the tickets of the lesson on the fallacies, and reads the last caption of each scene. The game's repairs are stored beside the lesson. */
import { library } from "@lightcone/cell-library";
import { piecesOf } from "@lightcone/lessons";
import { notebook, parseCell } from "@lightcone/notebook";
import { moduleName } from "@lightcone/notebook/module-names";
import { executeChain } from "@lightcone/runtime";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { afterAll, describe, expect, test, vi } from "vitest";
import { realLesson } from "./fixtures/real-course.ts";

const lesson = await realLesson("fallacies");
const text = readFileSync(
  join(import.meta.dirname, "../../../content/lessons/05-practice/01-fallacies/lesson.mdx"),
  "utf8",
);
const imports = lesson.cells.flatMap(({ source }) => parseCell(source).cell.imports);
await library.load(imports.map(({ module }) => moduleName(module)));

afterAll(() => vi.unstubAllGlobals());

/** Replacements in the code of an open cell. */
type Edit = [before: string | RegExp, after: string][];

function edited(source: string, edit: Edit): string {
  return edit.reduce((code, [before, after]) => {
    expect(code).toMatch(before);
    return code.replace(before, () => after);
  }, source);
}

function resultAfter(scene: string, cell: string, edit: Edit, inputs = {}) {
  vi.stubGlobal("fetch", undefined); // services refuse to run beside a real network
  const chosen = lesson.inputs.map((input) => ({ ...input, value: inputs[input.name] ?? input.value }));
  const pieces = piecesOf({ ...lesson, inputs: chosen }).map((piece) =>
    piece.id === cell ? { ...piece, source: edited(piece.source, edit) } : piece,
  );
  const chain = notebook(pieces)
    .chainOf(scene)
    .map((id) => pieces.find((piece) => piece.id === id));
  const { seed, budget } = lesson.cells.find(({ id }) => id === scene);
  return executeChain({ chain, seed, budget }, { library, realm: runInNewContext("globalThis") });
}

function verdictAfter(scene: string, cell: string, edit: Edit, inputs = {}) {
  const { error, outputs } = resultAfter(scene, cell, edit, inputs);
  expect(error).toBeNull();
  return outputs[0].shown.data.appearance.narration.at(-1).text;
}

const settled = /^✓ The complaint is settled\./;
const holds = /^✗ The complaint still holds\./;
const isNew = /^✗ There's a new complaint\./;
const returns = /^✗ On another day, the complaint returns\./;
const isNewLater = /^✗ On another day, there's a new complaint\./;

type Ticket = {
  cell: string;
  scene: string;
  /** The first line of the function that answers Ann. */
  head: string;
  /** The right answer on the day of the ticket. */
  answer: string;
  /** The edit that the hint suggests. The hint must contain its code. */
  hinted: Edit;
  /** What the hint says, if it gives no code. */
  hintWords?: string;
  right: Record<string, Edit>;
  wrong: Record<string, [RegExp, Edit]>;
};

const spend = `const url = \`http://bank/vouchers/\${voucher.id}\`;
  const response = await fetch(url, { method: "POST" });
  if (!response.ok) return "already spent";`;
const afterSignature = /(?<=return "forged";)/;
const ship = 'await fetch("http://stock/parcels", post);';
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
    cell: "total-spent",
    scene: "round-trips",
    head: "totalSpent() {",
    answer: "1147 dollars",
    hinted: [["size=10", "size=100"]],
    right: {
      "eight pages at once, in the reader's own words": [
        [
          /let total[^]*dollars`;/,
          `const get = async (page) => (await fetch("http://bank/payments?size=20&page=" + page)).json();
          const pages = [];
          while (pages.at(-1)?.nextPage !== null)
            pages.push(...(await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map((n) => get(pages.length + n)))));
          return "You have spent $" + pages.flatMap((page) => page.payments).reduce((a, b) => a + b) + ".";`,
        ],
      ],
    },
    wrong: {
      "at most two large pages": [
        isNewLater,
        [
          ["size=10", "size=100"],
          ["page !== null", "page !== null && page <= 2"],
        ],
      ],
      "too large a page, whose refusal counts as empty": [
        /^✗ .* The bank has refused “GET \/payments”: size must be 1 to 100\.$/,
        [
          ["size=10", "size=1000"],
          ["const answer =", 'if (!response.ok) return "0 dollars"; const answer ='],
        ],
      ],
      "only the first page": [isNew, [["answer.nextPage", "null"]]],
      "one large page": [
        isNewLater,
        [
          ["size=10", "size=100"],
          ["answer.nextPage", "null"],
        ],
      ],
      "slightly larger pages": [returns, [["size=10", "size=25"]]],
    },
  },
  "bandwidth is infinite": {
    cell: "search",
    scene: "whole-catalog",
    head: "search(kind: string) {",
    answer: "Arc, Halo, Luna",
    hinted: [['"http://catalog/products"', "`http://catalog/products?kind=${kind}`"]],
    right: {
      "no filter in the shop": [
        ['/products"', '/products?kind=" + kind'],
        ["if (product.kind === kind)", ""],
      ],
    },
    wrong: {
      "only the first products": [isNew, [['/products"', '/products?limit=100"']]],
      "only ten of a kind": [isNewLater, [['/products"', '/products?limit=10&kind=" + kind']]],
      "always lamps": [isNewLater, [['/products"', '/products?kind=lamp"']]],
      "quotes in place of backticks": [isNew, [['/products"', '/products?kind=${kind}"']]],
      "a faster filter": [
        holds,
        [
          [
            /for \([^]*?\}/,
            "names.push(...products.filter((one) => one.kind === kind).map((one) => one.name));",
          ],
        ],
      ],
    },
  },
  "the network is secure": {
    cell: "redeem",
    scene: "copied-voucher",
    head: "address: string) {",
    answer: "lamp sent",
    hinted: [[afterSignature, spend]],
    right: {
      "a set of its own": [
        ["async function redeem", "const used = new Set();\nasync function redeem"],
        [afterSignature, 'if (used.has(voucher.id)) return "already spent"; used.add(voucher.id);'],
      ],
      "an error for the copy": [
        [
          afterSignature,
          spend.replace(
            '!response.ok) return "already spent"',
            'response.status === 409) throw new Error("spent")',
          ),
        ],
      ],
    },
    wrong: {
      "ignores the bank's answer": [holds, [[afterSignature, spend.replace(/if .*/, "")]]],
      "drops the signature": [returns, [[/if \(!hasOur.*/, spend]]],
      "the whole voucher as its id": [
        /^✗ There's a new .* refused “POST \/vouchers\/\[object Object\]”: no such voucher\.$/,
        spendingAt("${voucher}"),
      ],
      "a misspelled id": [
        /^✗ There's a new .* refused “POST \/vouchers\/undefined”: no such voucher\.$/,
        spendingAt("${voucher.ID}"),
      ],
      "the same id for all": [/^✗ On another day, .* Bob has a voucher .* gets 0 lamps\.$/, spendingAt("7")],
      "spends a forged voucher": [isNewLater, [[/(?=if \(!hasOur)/, spend]]],
      "no method": [
        /^✗ .* The bank has refused “GET \/vouchers\/7”: method must be POST\.$/,
        [[afterSignature, 'await fetch("http://bank/vouchers/" + voucher.id);']],
      ],
      "one address for all": [
        returns,
        [
          [afterSignature, spend],
          ["body: address", 'body: address === "Mill Lane" ? address : "Elm Street"'],
        ],
      ],
      "blocks the thief's address": [
        returns,
        [[afterSignature, 'if (address === "Pier Road") return "no";']],
      ],
    },
  },
  "topology doesn't change": {
    cell: "start-shop",
    scene: "moved-lamps",
    head: "lampsLeft() {",
    answer: "50 in stock",
    hinted: [
      [lookup, ""],
      [
        beforeCount,
        'const lookup = await fetch("http://catalog/hosts/lamps"); const host = await lookup.json();',
      ],
    ],
    hintWords: "Move the two lines that find `host` to the top of `lampsLeft`",
    right: {
      "an address that counts as expired until the first lookup": [
        [lookup, 'let host = ""; let checkedAt = 0;'],
        [beforeCount, `if (Date.now() > checkedAt + 45_000) { host = ${findHost}; checkedAt = Date.now(); }`],
      ],
      "an address that expires": [
        ["const host", "let since = Date.now(); let host"],
        [beforeCount, `if (Date.now() - since > 30_000) { host = ${findHost}; since = Date.now(); }`],
      ],
    },
    wrong: {
      "the new address for good": [returns, [["${host}", "depot"]]],
      "a lookup for the first customer only": [
        returns,
        [
          [lookup, "let host;"],
          [beforeCount, `host ??= ${findHost};`],
        ],
      ],
      "a new lookup only if there are no lamps": [
        returns,
        [changingHost, [beforeCount, `if ((${countAt("${host}")}) === 0) host = ${findHost};`]],
      ],
      "the depot, unless it's empty": [
        returns,
        [changingHost, [beforeCount, `if ((${countAt("depot")}) > 0) host = "depot";`]],
      ],
      "the larger number": [
        returns,
        [[beforeCount, `return Math.max(${countAt("depot")}, ${countAt("stock")});`]],
      ],
    },
  },
  "there is one administrator": {
    cell: "buy",
    scene: "short-hold",
    head: "buy() {",
    answer: "sold out",
    hinted: [[ship, `const response = ${ship} if (!response.ok) { ${refund} return "sold out"; }`]],
    right: {
      "renews the hold while the bank works": [
        [
          'await fetch("http://bank/charges", post);',
          `const renewal = setInterval(() => fetch("http://stock/holds", post), 500);
          await fetch("http://bank/charges", post);
          clearInterval(renewal);`,
        ],
        [ship, `if (!(${ship.slice(0, -1)}).ok) { ${refund} return "sold out"; }`],
      ],
    },
    wrong: {
      "keeps her money, and the expired hold is not blamed": [
        /^✗ The complaint still holds\. .* gets no lamp\.$/,
        [[ship, `if (!(${ship.slice(0, -1)}).ok) return "sold out";`]],
      ],
      "refunds without a method": [
        /^✗ The complaint still holds\. .* The bank has refused “GET \/refunds”: method must be POST\.$/,
        [
          [
            ship,
            `if (!(${ship.slice(0, -1)}).ok) { await fetch("http://bank/refunds"); return "sold out"; }`,
          ],
        ],
      ],
      "ships first, whatever the stock answers": [
        returns,
        [
          [ship, ""],
          ["// lasts for a minute", ship],
        ],
      ],
      "refunds, but promises the lamp": [holds, [[ship, `if (!(${ship.slice(0, -1)}).ok) ${refund}`]]],
      "expects an exception": [holds, [[ship, `try { ${ship} } catch { ${refund} return "sold out"; }`]]],
      "always refunds": [isNewLater, [[/return "on its way";/, `${refund} return "sold out";`]]],
      "gives the lamp away": [isNew, [['await fetch("http://bank/charges", post);', ""]]],
    },
  },
  "transport cost is zero": {
    cell: "await-transfer",
    scene: "polling",
    head: "awaitTransfer(order: string) {",
    answer: "thank you",
    hinted: [[transferUrl, waitingUrl]],
    right: {
      "one quick look, and then long polls": [
        ["while (true)", 'for (let query = ""; ; query = "?wait")'],
        [transferUrl, `${transferUrl} + query`],
      ],
    },
    wrong: {
      "the same order for all": [
        /^✗ On another day, .* refused “GET \/transfers\/order-17”: no such order\.$/,
        [[transferUrl, '"http://bank/transfers/order-17?wait"']],
      ],
      "a longer pause": [returns, [["sleep(100)", "sleep(2000)"]]],
      "a much longer pause": [isNew, [["sleep(100)", "sleep(15000)"]]],
      "one long poll, whatever its answer": [
        isNewLater,
        [
          [transferUrl, waitingUrl],
          ['if (status === "paid")', ""],
        ],
      ],
      "guesses when the money comes": [
        /^✗ That's not a repair\./,
        [["while (true) {", 'while (true) { await sleep(8100); return "thank you";']],
      ],
    },
  },
  "the network is homogeneous": {
    cell: "track",
    scene: "rounded-number",
    head: "track(order: string) {",
    answer: "in the van",
    hinted: [["details.parcel", "details.parcelText"]],
    right: {
      "reads only answers that are declared as JSON": [
        [
          "await first.json()",
          'first.headers.get("Content-Type") === "application/json" && (await first.json())',
        ],
        ["details.parcel", "details.parcelText"],
      ],
      "reads the digits itself": [
        ["await first.json()", "{ parcel: (await first.text()).match(/\\d+/)[0] }"],
      ],
    },
    wrong: {
      "converts the rounded number": [holds, [["details.parcel", "String(details.parcel)"]]],
      "turns the text into a number": [holds, [["details.parcel", "Number(details.parcelText)"]]],
      "the same order for all": [
        isNewLater,
        [
          ["details.parcel", "details.parcelText"],
          ["${order}", "order-17"],
        ],
      ],
      "adds one": [isNewLater, [["details.parcel", "BigInt(details.parcel) + 1n"]]],
    },
  },
};

const withoutSpaces = (code: string) => code.replaceAll(/\s/g, "");

describe.each(Object.entries(tickets))(
  "%s",
  (fallacy, { cell, scene, head, answer, hinted, hintWords, right, wrong }) => {
    const verdictOn = (edit: Edit) => verdictAfter(scene, cell, edit);
    const beginningWith = (code: string): Edit => [[head, `${head} ${code}`]];

    test("the lesson's code earns the complaint", () => expect(verdictOn([])).toMatch(holds));

    test("the hint's repair settles it", () => {
      const section = text.split("\n## ").find((one) => one.toLowerCase().startsWith(fallacy));
      const hint = /<Question[^]*<\/Question>/.exec(section)[0];
      for (const words of hintWords ? [hintWords] : hinted.map(([, code]) => code))
        expect(withoutSpaces(hint)).toContain(withoutSpaces(words));
      expect(verdictOn(hinted)).toMatch(settled);
    });

    test.each(Object.entries(right))("right: %s", (_, edit) => expect(verdictOn(edit)).toMatch(settled));

    test.each(Object.entries(wrong))("wrong: %s", (_, [verdict, edit]) =>
      expect(verdictOn(edit)).toMatch(verdict),
    );

    test.each([
      ["invents the answer", `return "${answer}";`, /^✗/],
      ["asks, but invents the answer", `await fetch("http://stock/"); return "${answer}";`, /^✗/],
      ["refuses everything", 'return "sorry";', /^✗/],
      ["throws", `throw new Error("${answer}");`, /^✗ There's a new complaint\. Ann gets the error/],
      ["never answers", "await new Promise(() => {});", /^✗ There's a new complaint\. Ann is still waiting/],
    ])("wrong: %s", (_, code, verdict) => expect(verdictOn(beginningWith(code))).toMatch(verdict));
  },
);

test.each([
  ["latency is zero", { oneWayMs: 1 }],
  ["bandwidth is infinite", { chairCount: 10 }],
])("%s: the laptop's conditions are no repair", (fallacy, inputs) => {
  const { scene, cell, hinted } = tickets[fallacy];
  expect(verdictAfter(scene, cell, [], inputs)).toMatch(/^These conditions hide the mistake/);
  expect(verdictAfter(scene, cell, hinted, inputs)).toMatch(settled);
});

test.each<[string, Edit, string[], string[], string]>([
  [
    "latency is zero",
    [["size=10", "size=1000"]],
    ["Ann"],
    ["waits for", "round trip"],
    "size must be 1 to 100",
  ],
  [
    "topology doesn't change",
    [[beforeCount, "await self.start();"]],
    ["Ann"],
    ["waits for", "lamps are at", "has"],
    "any lamps?",
  ],
  [
    "the network is secure",
    [[afterSignature, spend.replace("const response", "response")]],
    ["Ann", "Mallory"],
    ["waits for", "spent"],
    "voucher 7",
  ],
])("%s: a run that throws keeps its clients, cards and labels", (fallacy, edit, people, fields, label) => {
  const { scene, cell } = tickets[fallacy];
  const { error, outputs } = resultAfter(scene, cell, edit);
  expect(error.cell).toBe(cell);
  const { clients, views, labels } = outputs[0].shown.data.appearance;
  expect(clients).toEqual(people);
  expect(new Set(views.parts.map(([name]) => name))).toEqual(new Set(fields));
  expect(labels).toContain(label);
});
