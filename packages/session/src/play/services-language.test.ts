/** The words that Lightcone puts into a scene of services, and under its failed checks, in other languages. */
import { languageMarkOf } from "@lightcone/base";
import { library } from "@lightcone/cells/library";
import { readFinding } from "@lightcone/contract/read";
import { readExecution } from "@lightcone/diagrams/executions";
import { translatedFinding } from "@lightcone/diagrams/failure";
import { messageMenu, startOf } from "@lightcone/games/rules";
import { describeMoves } from "@lightcone/games/client";
import { momentAt, momentWords, stagingOf, storyOf, wordedIn, wordingFor } from "@lightcone/diagrams/scene";
import { translationFor } from "@lightcone/mdx/catalog";
import { executeChain } from "@lightcone/cells/runtime";
import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";

const opponent = "lightcone/diagrams/opponent";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services", opponent]));

const shop = `import { simulateServices } from "lightcone/services";
import { judgeScene } from "${opponent}";
const laden = {
  async "POST /kauf"() {
    const antwort = await fetch("http://lager/bücher", { method: "POST", body: JSON.stringify(Array(20).fill(10)) });
    return Response.json(await antwort.json(), { status: 409 });
  },
  "GET /gruss": ({ say }) => void say("Der Laden grüßt."),
};
const lager = { state: { rest: 1 }, "POST /bücher": ({ state }) => (state.rest--, "aus") };
const requests = [
  { client: "Ines", operation: "POST /kauf" },
  { client: "Omar", operation: "GET /gruss", atMs: 1_500 },
];
const run = simulateServices({ laden, lager }, { requests }).drawn({
  goal: { text: "Kauf nichts.", moves: 1, faults: { lose: true } },
  checks: { "nichts bleibt": ({ lager }) => lager.rest === 0 },
});
`;

/** The recording of this shop by release 1.4.0, and the turns that it saves for a win. */
const released = JSON.parse(
  readFileSync(new URL("../../test/fixtures/upgrades/11694b9c1-services.json", import.meta.url), "utf8"),
);

function outputOf(code, ask) {
  const { error, outputs } = executeChain(
    { chain: [{ id: "shop/test", source: shop + code }], seed: 1, budget: 60_000, ask },
    { library, realm: globalThis },
  );
  expect(error).toBeNull();
  const { answer, shown } = outputs.at(-1);
  return JSON.parse(JSON.stringify((answer ?? shown).data));
}

const inLanguage = (lang, own) => wordingFor(translationFor(lang, own && { [lang]: { scene: own } }));
const staged = (data, t) => wordedIn(t, stagingOf(readExecution(data)));
const captionsOf = (data, t) =>
  storyOf(staged(data, t))
    .steps.slice(1, 7)
    .map(({ words }) => words());

const lostCall = "Lose “POST /b%C3%BCcher: 61 bytes” from laden to lager";

test.each(["en", "de"])(
  "in %s, the fingerprint, the labels and the moves are those of release 1.4.0",
  (lang) => {
    const data = outputOf("run");
    expect(data.fingerprint).toBe(released.execution.fingerprint);
    expect(data.appearance.labels).toEqual(released.execution.appearance.labels);
    const start = startOf(staged(data, inLanguage(lang)));
    const moves = data.envelopes.flatMap((_, envelope) => messageMenu(start, start.story.steps[0], envelope));
    expect(moves.map(({ name }) => name)).toEqual([lostCall, "Lose “aus” from lager to laden"]);
  },
);

test("a play that release 1.4.0 has saved with an encoded path still wins", () => {
  const question = { kind: "replay", run: 0, turns: released.turns };
  expect(outputOf("run", { shown: 0, question })).toMatchObject({
    isWon: true,
    script: [lostCall],
    skipped: [],
  });
});

test("default captions follow the language, and the author's stay as written", () => {
  const data = outputOf("run");
  expect(captionsOf(data, inLanguage("en"))).toMatchInlineSnapshot(`
    [
      "Ines sends “POST /kauf” to the laden.",
      "Ines's request reaches the laden. The laden sends “POST /bücher: 61 bytes” to the lager.",
      "The lager answers “aus”. Now rest: 0.",
      "Ines gets the error “aus”.",
      "After 1.5 seconds, Omar sends “GET /gruss” to the laden.",
      "Der Laden grüßt.",
    ]
  `);
  expect(captionsOf(data, inLanguage("de"))).toMatchInlineSnapshot(`
    [
      "Ines schickt „POST /kauf“ an laden.",
      "Die Anfrage von Ines kommt bei laden an. laden schickt „POST /bücher: 61 Byte“ an lager.",
      "lager antwortet mit „aus“. Jetzt gilt rest: 0.",
      "Ines erhält einen Fehler: „aus“.",
      "Nach 1,5 Sekunden schickt Omar „GET /gruss“ an laden.",
      "Der Laden grüßt.",
    ]
  `);
  expect(captionsOf(data, inLanguage("es"))).toMatchInlineSnapshot(`
    [
      "Ines envía «POST /kauf» a laden.",
      "La petición de Ines llega a laden. laden envía «POST /bücher: 61 bytes» a lager.",
      "lager responde «aus». Ahora tiene rest: 0.",
      "Ines recibe un error: «aus».",
      "Tras 1,5 segundos, Omar envía «GET /gruss» a laden.",
      "Der Laden grüßt.",
    ]
  `);
});

test("so do labels, cards and moves", () => {
  const staging = staged(outputOf("run"), inLanguage("de"));
  const words = storyOf(staging)
    .steps.map((step) =>
      momentWords(staging, momentAt(staging, step, { since: null, subject: step.subject })),
    )
    .join(" ");
  for (const part of ["wartet auf: lager", "POST /bücher: 61 Byte von", "Fehler: aus", "leere Antwort"])
    expect(words).toContain(part);
  expect(describeMoves([lostCall], staging)[0]).toContain("„POST /bücher: 61 Byte“ von laden an lager");
});

test("a course can reword a caption, also in English", () => {
  const own = { sends: "{actor} → {peer}: {request}" };
  const data = outputOf("run");
  expect(captionsOf(data, inLanguage("de", own))).toContain("Ines → laden: POST /kauf");
  expect(captionsOf(data, inLanguage("en", own))).toContain("Ines → the laden: POST /kauf");
});

test("a language without these messages gets English captions, which are marked", () => {
  const t = inLanguage("fr", { quoted: "« {text} »" });
  const data = outputOf("run");
  const captions = captionsOf(data, t);
  expect(captions).toEqual(captionsOf(data, inLanguage("en")));
  expect(languageMarkOf(t, captions[1]).lang).toBe("en");
});

function withPhrases(phrases) {
  const data = outputOf("run");
  for (const caption of data.appearance.narration) caption.phrases = phrases;
  return data;
}

const nested = (depth) => (depth === 0 ? "x" : { key: "quoted", text: nested(depth - 1) });

test.each([
  ["an unknown key", [{ key: "dances", actor: "A" }]],
  ["an inherited key", [{ key: "constructor" }]],
  ["a missing value", [{ key: "givesUp" }]],
  ["a value of another kind", [{ key: "givesUp", actor: { timeMs: 1 } }]],
  ["a text as a count", [{ key: "alsoSends", count: "many" }]],
  ["deep nesting", [nested(40)]],
  ["a phrase outside a list", { key: "emptyLabel" }],
])("%s falls back to the English text, which is marked", (_, phrases) => {
  const t = inLanguage("de");
  const caption = captionsOf(withPhrases(phrases), t).find((text) => text.includes("aus"));
  expect(caption).toBe("The lager answers “aus”. Now rest: 0.");
  expect(languageMarkOf(t, caption).lang).toBe("en");
});

test("a recording of release 1.4.0 opens in English", () => {
  expect(captionsOf(released.execution, inLanguage("de"))).toEqual(
    captionsOf(outputOf("run"), inLanguage("en")),
  );
});

test("our sentences under a failed check follow the language", () => {
  const [finding] = outputOf("judgeScene(run)").findings.map(readFinding);
  expect([finding.account.headline, finding.account.clues]).toMatchInlineSnapshot(`
    [
      "The check “nichts bleibt” fails.",
      "The opponent's move: Lose “POST /bücher: 61 bytes” from laden to lager, at 20 ms. A request from Ines never gets an answer.",
    ]
  `);
  const { account, mark } = translatedFinding(finding, inLanguage("de"));
  expect([account.headline, account.clues]).toMatchInlineSnapshot(`
    [
      "Die Prüfung „nichts bleibt“ schlägt fehl.",
      "Der Zug des Gegners: „POST /bücher: 61 Byte“ von laden an lager verlieren, bei 20 ms. Eine Anfrage von Ines bekommt nie eine Antwort.",
    ]
  `);
  expect(mark.lang).toBe("de");
  expect(translatedFinding(finding, inLanguage("fr", { quoted: "« {text} »" }))).toEqual(finding);
});

const judgedWith = (options) => readFinding(outputOf(`judgeScene(run.drawn(${options}))`).findings[0]);

test("the author's sentence stays as it is, even if it reads like one of ours", () => {
  const own = "A request from Ines never gets an answer.";
  const finding = judgedWith(`{ checks: { ok: ({ lager }) => lager.rest === 0 || "${own}" } }`);
  const { headline, clues } = translatedFinding(finding, inLanguage("de")).account;
  expect(headline).toBe(own);
  expect(clues).toContain("Eine Anfrage von Ines bekommt nie eine Antwort.");
});

test("the name of a test case precedes our translated sentence", () => {
  const phrased = [{ text: "The check “ok” fails.", phrase: { key: "checkFails", check: "ok" } }];
  const failure = { says: "Zwei Käufer: The check “ok” fails.", phrased };
  const data = outputOf("run");
  data.appearance.checks = [{ id: "ok", sentence: "ok", failure }];
  delete data.appearance.goal;
  const { steps } = storyOf(staged(data, inLanguage("de")));
  expect(steps.at(-1).stress.text).toBe("✗ Zwei Käufer: Die Prüfung „ok“ schlägt fehl.");
});

test.each([
  ["lose: true", "de", "Das gilt im Ablauf der Szene sowie in 2 Partien des Gegners."],
  ["lose: true", "es", "Se cumple en la ejecución de la escena, y en 2 partidas del adversario."],
  ["lose: true", "fr", "It holds in the scene's run, and in 2 plays of the opponent."],
  ["", "de", "Das gilt im Ablauf der Szene."],
  [
    'lose: true, between: ["lager", "Omar"]',
    "de",
    "Es war kein Zug möglich, deshalb wurde diese Prüfung nicht auf die Probe gestellt.",
  ],
])("the remark on an unbroken check with the faults {%s} follows the language %s", (faults, lang, says) => {
  const finding = judgedWith(
    `{ goal: { text: "", moves: 1, faults: { ${faults} } }, checks: { ok: () => true } }`,
  );
  const translated = translatedFinding(finding, inLanguage(lang));
  expect([translated.says, translated.mark?.lang]).toEqual([says, lang === "fr" ? undefined : lang]);
});

test("a remark with advice for the author stays English as a whole", () => {
  const finding = judgedWith(
    '{ goal: { text: "", moves: 1, faults: { lose: ["Typo"] } }, checks: { ok: () => true } }',
  );
  expect(finding.says).toContain("No message has the type “Typo”.");
  expect(translatedFinding(finding, inLanguage("de"))).toEqual(finding);
});

test.each([
  ["de", "1,9 s später"],
  ["en", "1.9 s later"],
  ["fr", "1.9 s later"],
])("in %s, a time has the decimal mark of its message", (lang, text) => {
  expect(inLanguage(lang)("later", { time: "1.9 s" })).toBe(text);
});

test.each([
  ["de", "lager stürzt ab.", "lager startet neu."],
  ["es", "lager se cae.", "lager se reinicia."],
])("in %s, faults are told in the present tense, like calls", (lang, ...captions) => {
  const data = outputOf(`import { crash, restart } from "lightcone/simulation";
  simulateServices({ laden, lager }, { requests, faults: [crash("lager", { atMs: 500 }), restart("lager", { atMs: 900 })] })`);
  const told = storyOf(staged(data, inLanguage(lang))).steps.map(({ words }) => words());
  for (const caption of captions) expect(told.join(" ")).toContain(caption);
});

const hebrew = `const hebrew = simulateServices(
  {
    shop: { "GET /go": async () => (await fetch("http://bank/ספרים")).json() },
    bank: { state: { calls: 0 }, "GET /ספרים": ({ state }) => (state.calls++, "תודה!") },
  },
  { requests: [{ client: "דנה", operation: "GET /go" }] },
).drawn({
  goal: { text: "נסו.", moves: 1, faults: { lose: true } },
  checks: { fair: ({ bank }) => bank.calls === 1 || "הבנק לא ענה!" },
});
`;

test.each(["hebrew", "judgeScene(hebrew)"])("the data of %s has no isolates", (code) => {
  const stored = JSON.stringify(outputOf(hebrew + code));
  expect(stored).toContain("דנה");
  expect(stored).not.toMatch(/[\u2066-\u2069]/);
});

test("text from right to left is isolated when it is shown", () => {
  const t = inLanguage("he");
  expect(captionsOf(outputOf(`${hebrew}hebrew`), t)).toContain("\u2067דנה\u2069 reads “\u2067תודה!\u2069”.");
  const [finding] = outputOf(`${hebrew}judgeScene(hebrew)`).findings.map(readFinding);
  const { headline, clues } = translatedFinding(finding, t).account;
  expect(headline).toBe("\u2067הבנק לא ענה!\u2069");
  expect(clues).toContain("Lose “\u2066GET /\u2067ספרים\u2069\u2069” from shop to bank");
});

test("simultaneous calls that differ only in their size keep their own steps, which solutions count", () => {
  const data = outputOf(`const post = (count) =>
    fetch("http://lager/bücher", { method: "POST", body: JSON.stringify(Array(count).fill(10)) });
  const sending = (count) => ({ start: () => void setTimeout(() => post(count), 10) });
  simulateServices({ a: sending(20), b: sending(30), lager })`);
  delete data.appearance.narration;
  expect(captionsOf(data, inLanguage("en")).slice(0, 2)).toEqual([
    expect.stringMatching(/^a .*61 bytes/),
    expect.stringMatching(/^b .*91 bytes/),
  ]);
});
