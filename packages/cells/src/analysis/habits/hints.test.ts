import { describe, expect, it } from "vitest";
import { describeSyntaxError } from "../syntax-problem.ts";
import { parseProgram } from "../syntax.ts";
import { findLanguageHints, addExpectedTypes } from "./index.ts";

const others = [
  "const { send, broadcast } = effects(); type State = { votes: string[] }; const sum = () => 0;",
];
const hintsIn = (body: string) =>
  findLanguageHints(
    `let sold = false; function f(x: string, a: readonly string[], b: number[], state) {\n${body}\n}`,
    { others },
  );

describe("language hints", () => {
  it.each([
    ["for (const t in a) if (t !== x) return false;", "item of list"],
    ["return x in a;", "includes"],
    ["return x in state.votes;", "includes"],
    ["return x in state.keys ? state : { keys: [...state.keys, x] };", "includes"],
    ["const { acked } = state; return a.filter((_, i) => i in acked).concat(acked.length);", "includes"],
    ["return a.filter((_, i) => !(i in b));", "includes"],
    ["const seen = new Set(a); return x in seen;", "has(item)"],
    ["return [state.term, state.index] >= [1, 10];", "arrays as text"],
    ["const rank = (log) => [log.term, log.index]; return rank(state) < rank(x);", "arrays as text"],
    ["return state.votes > 2;", "`length`"],
    ["return a == [];", "length === 0"],
    ["return a == b;", "every"],
    ["return a.slice(0, 2) === state;", "every"],
    ["return a + [x];", "...a"],
    ["if (!a) return 1;", "empty array"],
    ["const ok = a.filter(Boolean); return ok[-1];", "at(-1)"],
    ["return [...b].sort();", "as text"],
    ["return x or a;", "||"],
    ["return [t for t in a];", "comprehensions"],
    ["return 1 if x else 2;", "condition ? a : b"],
    ["return a[1:];", "slice"],
    ["int count = 0;", "follows its name"],
    ["for (String t : a) {}", "item of list"],
    ["# one or two", "comment"],
    ["if (x = 2) return 1;", "==="],
    ["if (x => state.term) return 1;", ">="],
    ["return x, a;", "{ a, b }"],
    ["return len(a);", "`a.length`"],
    ["return x === None || a === None;", "null"],
    ["return a.every((t) => t.equals(x));", "a === b"],
    ["return a.size();", "list.length"],
    ['return (x, "Ticket");', "not a tuple"],
    ["return a.every((t) => { t === x });", "needs `return`"],
    ["return (): string => { if (x) return x; };", "One path"],
    ["return async () => x;", "promise"],
    ["setTimeout(f, 1);", "setTimer"],
    ["sold = true;", "hidden state"],
    ["return a.length > b.length // 2;", "begins a comment"],
    ["return a.length > b.length // 2", "begins a comment"],
    ["if (a.length > b.length // 2) return 1;", "begins a comment"],
    ["return a.length >= b.length / 2 + 1;", "does not round"],
    ["const half = b.length / 2; return b[half];", "does not round"],
    ["return 0 < a.length < 3;", "chained"],
    ["send(x, {}); return [state];", "return [state, send(…)]"],
    ["const ping = send(a, {});", "Delete it, or add `ping`"],
    ["a.forEach((to) => send(to, {}));", "never returned"],
    ["const out = []; out.push(...broadcast(a, {})); return [state];", "...broadcast"],
    ["const ask = () => [send(x, {})]; ask();", "drops them"],
    ["xs = [10, 9, 1];", "const xs"],
    ["slod = true;", "spelling"],
    ["[low, high] = b;", "const low"],
    ["for (i = 0; i < 3; i++) f(i);", "let i"],
    ["for (item of a) f(item);", "const item of"],
    ['return state.data.get(x, "");', "record[key] ?? fallback"],
    ["type S = { data: Readonly<Record<string, string>> }; return state.data.get(x);", "record[key]"],
    ["const seen = {}; return seen.keys();", "Object.keys"],
    ["const seen: { [name: string]: number } = state; return seen.length;", "Object.keys(record).length"],
    ["const seen = {}; for (const name of seen) f(name);", "Object.entries"],
    ["const { key, value } = state; return { ...state.data, key: value };", "[key]:"],
    ["const first = { acks: {} }; return { ...state.acks, x: true };", "[x]:"],
    ["const first = { acks: {} }; return state.acks.x;", "[x]"],
    ["for i in range(3):", "counting loop"],
    ["for t in a:", "item of list"],
    ["while True:", "`while (true) {"],
    ["while x < 3:", "`while (condition) {"],
    ["if x < 3:", "`if (condition) {"],
    ["else:", "`else {"],
    ["try:", "catch (error)"],
    ["const prices = []; prices.append(x);", "push(item)"],
    [
      "state.votes.append(x);",
      "`[...list, item]` for a new list, or `list.push(item)` if this one may change",
    ],
    ['const host = "a"; return () => { host = x; };', "`let` in line 2"],
    ["const { term } = state; term++;", "`let`"],
    ['return "/payments/${state.id}";', "backticks"],
    ['return "{x}";', "backticks"],
    ["return `/items/{x}`;", "Write `${x}`."],
    ["del state[x];", "...rest"],
  ])("recognize %s", (body, advice) => {
    expect(hintsIn(body)).toMatchObject([{ line: 2, message: expect.stringContaining(advice) }]);
  });

  it.each([
    "for (const i in a) if (a[i] === x) return true;",
    "for (const key in state) return key in state;",
    "{ const a = { k: 1 }; return x in a; }",
    "return a === b || a.every((t, i) => t === b[i]);",
    "return a.map((_, i) => (i in b ? b[i] : 0));",
    "return x in state.got ? state : { got: { ...state.got, [x]: 1 } };",
    "const got = Object.values(state.got); return x in state.got ? got.length : { got: {} };",
    "while ((x = state.next())) f(x);",
    "return b[0] >= b[1];",
    "return !a || a.length === 0;",
    "const len = (list) => list.length; return len(a) + sum(b) + state.None;",
    'return "a or b // 2;"; // None and True',
    "const quorum = f(3) // 2",
    "return a.length // 2 of 3 nodes",
    "return a.length > b.length / 2 || a.length >= Math.floor(b.length / 2 + 1);",
    "return (console.log(x), x);",
    "let sold = 0; a.forEach(() => sold++); return sold;",
    "return (): string => { switch (x) { case 'a': return x; } };",
    "const out = []; out.push(send(x, {})); return [state, ...out];",
    "const out = []; const post = () => out.push(send(x, {})); post(); return out;",
    "const send = (to) => state.push(to); send(x);",
    "const own = { votes: new Set() }; own.votes.add(x);",
    "const faulty = (a.length - 1) / 2; return faulty + 1;",
    "return new Set(a).add(x);",
    "const old = { acks: {} }, own = { acks: [x] }; return own.acks.length;",
    "const old = { data: {} }, own = { data: new Map() }; return own.data.get(x);",
    "const next = (n) => { n += 1; return n; }; const own = { n: 1 }; own.n = 2;",
    'return [`${x}`, "{unknown}", "{ x: 1 }", /a{x}/];',
    "let item; for (item of a) x = item;",
    "const seen = new Map(); return seen.get(x) ?? seen.size;",
    "const store = { get: (key, at) => key }; return store.get(x, 1);",
    "const { key, term } = state; return { ...state, key, term: 0 };",
    "const seen = {}; return { ...seen, [x]: 1, total: 2 };",
    "Math = 1; console = null;",
  ])("accept %s", (body) => expect(hintsIn(body)).toEqual([]));

  it.each([
    "/* and the rest",
    'return "yes or no;',
    "return 'yes or no;",
    "return `yes or no;",
    "return 'Ann's book and pen';",
    'return "she said "yes and no" today";',
  ])("leave the words of a broken text alone: %s", (body) => expect(hintsIn(body)).toEqual([]));

  it("take no decrement for an arrow", () => expect(hintsIn("while (x-->) {}")).toEqual([]));

  it.each([
    ['return "yes or no”;', "curly"],
    ["# don't wait, and don't retry", "comment"],
    ["# don't wait", "comment"],
    ['return x or "no;', "||"],
  ])("recognize a habit beside a broken text: %s", (body, advice) => {
    expect(hintsIn(body)).toMatchObject([{ message: expect.stringContaining(advice) }]);
  });
});

describe("a block without braces", () => {
  it.each([
    ["if (!x)\n  f(1);\n  return 2;\n  f(3);", "if", 4],
    ["if (x) {\n  f(1);\n} else\n  f(2);\n  f(3);", "else", 6],
    ["if (x) f(1);\nelse if (state)\n  f(2);\n  f(3);", "if", 5],
    ["while (x)\n  f(1);\n  f(2);", "while", 4],
    ["for (const t of a)\n  if (t)\n    f(1);\n  f(2);", "for", 5],
    ["for (const t of a)\n  if (t)\n    f(1);\n    f(2);", "if", 5],
  ])("is a likely mistake in %j", (body, keyword, line) => {
    const message = expect.stringContaining(`outside the \`${keyword}\``);
    expect(hintsIn(body)).toMatchObject([{ line, message, isCertain: false }]);
  });

  it.each([
    "if (x)\n  f(1);\nf(2);",
    "if (x)\nf(1);\nf(2);",
    "if (x) f(1);\n       f(2);",
    "if (x) {\n  f(1);\n}\n  f(2);",
    "if (x)\n  {\n  f(1);\n  }\n  f(2);",
  ])("is not suspected in %j", (body) => expect(hintsIn(body)).toEqual([]));
});

it("an f-string is not taken for a missing comma", () => {
  const source = 'fetch(f"/items/{id}");';
  expect.assertions(1);
  try {
    parseProgram(source);
  } catch (error) {
    expect(describeSyntaxError(error, source, "cell")).toMatchObject({
      message: "TypeScript has no f-strings.",
      hint: null,
    });
  }
});

describe("in services", () => {
  const services = 'import { defineServices } from "lightcone/services";';
  const waiting = "async function wait() { await new Promise((resolve) => setTimeout(resolve, 50)); }";

  it("async functions and timers are correct, whichever cell has the import", () => {
    expect(findLanguageHints(waiting)).toHaveLength(2);
    expect(findLanguageHints(`${services}\n${waiting}`)).toEqual([]);
    expect(findLanguageHints(waiting, { others: [services] })).toEqual([]);
  });

  const sleep = "const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));";
  const hintsInAsync = (body: string) =>
    findLanguageHints(`async function get(url) {\n${body}\n}`, { others: [services, sleep] });

  it.each([
    "const response = fetch(url).catch(() => null);\nif (response?.ok) return 1;",
    "let response; response = fetch(url); return response.status;",
    "const { name } = (await fetch(url)).json();",
    "return await fetch(url).json();",
    "const user = get(url); return { user };",
    "return [get(url), 1];",
    "for (const row of get(url)) await get(row);",
    "const count = get(url); return `${count} left`;",
    'if (get(url) === "paid") return 1;',
    "if (!get(url)) return 1;",
    "sleep(50);",
    "try { if (url) return fetch(url); } catch {}",
    "Promise.all([get(1), get(2)]);",
  ])("an await is missing in %s", (body) =>
    expect(hintsInAsync(body)).toMatchObject([{ line: 2, message: expect.stringContaining("await") }]),
  );

  it.each([
    "const first = fetch(url); return Promise.race([first, sleep(5)]);",
    "return fetch(url).then((response) => response.json());",
    "let pending; if (!pending) pending = get(url); return await pending;",
    "const user = get(url); return { user: await user };",
    "const entry = { receipt: get(url) }; return await entry.receipt;",
    "const call = get(url); if (call === null) return 1; return call;",
    "void get(url); get(url).catch(() => null);",
    "try { return await fetch(url); } catch { return fetch(url); }",
    "try { return () => { return fetch(url); }; } catch {}",
    "return Response.json(1).status;",
  ])("no await is missing in %s", (body) => expect(hintsInAsync(body)).toEqual([]));

  it.each([
    ["return fetch(url, { timeout: 500 });", "AbortSignal.timeout"],
    ["return get(url, { timeout: 500 });", "AbortSignal.timeout"],
    ["return fetch(url, { json: {} });", "JSON.stringify"],
    ["return (await fetch(url)).status_code;", "response.status"],
  ])("a habit from requests is found in %s", (body, advice) =>
    expect(hintsInAsync(body)).toMatchObject([{ message: expect.stringContaining(advice) }]),
  );

  it.each([
    "const wait = ({ timeout }) => sleep(timeout); await wait({ timeout: 5 });",
    "return Response.json({ timeout: 5, data: 1 });",
    "const own = { status_code: 1 }; return own.status_code;",
  ])("the names are the reader's own in %s", (body) => expect(hintsInAsync(body)).toEqual([]));

  const hintsInMethod = (body: string, parameters = "kind") =>
    findLanguageHints(
      `class Shop { host = ""; async start() { this.host = await fetch("a"); } async get(${parameters}) {\n${body}\n} }`,
      { others: [services] },
    );

  // A scene that ends badly is no failed run, so it shows only certain hints.
  it.each([
    ['return fetch("http://catalog/?kind={kind}");', "backticks"],
    ['return fetch("http://catalog/?kind=${kind}");', "backticks"],
    ['return fetch(f"http://catalog/?kind={kind}");', "backticks"],
    ["return fetch(f`http://catalog/?kind=${kind}`);", "no `f`"],
    ["await self.start();", "`this.start`"],
    ["await self.start();", "no parameter", "self"],
    ["const all = await kind.json(); for (const one in all) if (one.name) return 1;", "item of list"],
    ['for (const one in await kind.json()) if (one["kind"]) return 1;', "item of list"],
    ["this.start(); return this.host;", "Nothing waits for `start`"],
  ])("the mistake is certain in %s", (body, advice, parameters?) =>
    expect(hintsInMethod(body, parameters)).toMatchObject([
      { line: 2, isCertain: true, message: expect.stringContaining(advice) },
    ]),
  );

  it.each([
    "await this.start(); return this.host;",
    "const { host } = this; this.start(); return host;",
    "const self = this; await self.start();",
    'for (const key in kind) if (key.startsWith("a") || key[0] || kind[key].name) return key.length;',
    'return ["2^{kind}", "/items/{id}", (id) => id];',
  ])("no mistake is certain in %s", (body) =>
    expect(hintsInMethod(body).filter(({ isCertain }) => isCertain)).toEqual([]),
  );

  it("a missing sleep is replaced by a timer, not by an effect", () =>
    expect(findLanguageHints("const wait = () => sleep(50);", { others: [services] })).toMatchObject([
      { message: expect.stringContaining("setTimeout(resolve, ms)") },
    ]));
});

describe("in an answer that waits for the methods of a parameter", () => {
  const surroundings = {
    others: [
      `import "lightcone/services";
      type Room = { collectBids(ms: number): Promise<Bid[]>; nextBid: () => Promise<Bid> };
      const best = (bids) => bids[0];`,
    ],
    start: "async function auction(room: Room) { return best([]); }",
  };
  const hintsAfterBids = (body: string, ending = "return best(bids);") =>
    findLanguageHints(
      `async function auction(room) { const bids = await room.collectBids(9);\n${body}\n${ending} }`,
      surroundings,
    );

  it.each([
    ["# don't wait or stop", "`//` instead of `#`"],
    ["best(bids)#why", "`//` instead of `#`"],
    ['"""Sells it or not."""', "three quotation marks"],
    ["try {} catch { pass }", "no `pass`"],
    ["try {} catch Exception {}", "`catch (error)"],
    ['await fetch("a", method="POST");', "{ method: … }"],
    ['await fetch("a", timeout=5);', "AbortSignal.timeout"],
    ['const body = ""; await fetch("a", body=body);', "{ body: … }"],
    ["await room.collectBids(ms=3);", "Leave out `ms=`"],
    ["if (!response.ok) return 1;", "`const response = await fetch"],
    ["if (!Response.ok) return 1;", "is a class"],
    ['response = await fetch("a"); if (response.ok) return 1;', "`const response = …`"],
    ['try { const response = await fetch("a"); } catch {} best(response);', "only in its own block"],
    ["await nextBid();", "`room.nextBid(…)`"],
    ["if (not bids) return 1;", "length === 0"],
    ["bids.append(1);", "push(item)"],
    ["if (bids.length > 1): return 1", "`if (condition) {"],
    ["for bid of bids {}", "item of list"],
    ["return min(1, 2);", "Math.min(a, b)"],
    ["return “sold or not”;", "curly"],
    ["Return 1;", "small letter"],
    ["if (bids.length =< 1) return 1;", "`<=`"],
    ["return 2deltaMs;", "`*`"],
    ["time.sleep(1);", "setTimeout"],
    ["import time", "Delete this line"],
    ['return ", ".join(bids);', "list.join"],
    ["function inner(a):", "without a colon"],
  ])("the only hint on %s is certain", (body, advice) =>
    expect(hintsAfterBids(body)).toMatchObject([
      { line: 2, isCertain: true, message: expect.stringContaining(advice) },
    ]),
  );

  it.each([
    ["if (!bids) return 1;", undefined, "empty array"],
    ["bids.push(room.nextBid());", undefined, "`nextBid` returns a promise"],
    ["", "best(bids);", "returns nothing"],
    ["", "if (bids.length > 0) return best(bids);", "One path"],
  ])("a mistake is likely in %s%s", (body, ending, advice) =>
    expect(hintsAfterBids(body, ending)).toMatchObject([
      { isCertain: false, message: expect.stringContaining(advice) },
    ]),
  );

  it.each([
    "const pass = 1; pass;",
    "let ms; await room.collectBids(ms = 3);",
    "let response; try { response = await fetch('a'); } catch {} best(response.ok);",
    "{ const ms = 1; } const wait: (ms: number) => void = best;",
    "{ const ok = 1; } best({ ok: 1 }.ok);",
    "const all = []; all.push(room.nextBid()); await Promise.all(all);",
    "const { nextBid } = room; await nextBid();",
    "new Headers().append('a', 'b');",
    "const time = { sleep: best }; time.sleep(1);",
    "class Own { #bids = 1 +; }",
    "await room.nextBid().catch(async error => 1 +);",
    'best("“a” # b", );',
  ])("nothing is said about %s", (body) => expect(hintsAfterBids(body)).toEqual([]));
});

it("a node's memory is no hidden state, but its other mistakes get hints", () => {
  const source = "const used = new Set();\nconst redeem = (id) => used.add(len(id));";
  const messages = (isNodeMemory: boolean) =>
    findLanguageHints(source, { isNodeMemory })
      .map(({ message }) => message)
      .join();
  expect(messages(false)).toContain("hidden state");
  expect(messages(true)).not.toContain("hidden state");
  expect(messages(true)).toContain("`len`");
});

describe("the types of the initial code", () => {
  it("apply to an answer without types", () => {
    const start = "const f = (a: string[]) => true;";
    expect(addExpectedTypes("function f(list) {\n}", start)).toBe("function f(list: string[]): boolean {\n}");
    expect(findLanguageHints('const f = (list) => "x" in list;', { start })).toHaveLength(1);
  });

  it.each([
    "const f = a => g(a);",
    "const f = (a) => a;",
    "const f = (a: string): string => a;",
    "const f = (",
  ])("leave %s alone", (answer) => {
    expect(addExpectedTypes(answer, 'import type { Id } from "ids"; const f = (a: Id): Id => a;')).toBe(
      answer,
    );
  });
});
