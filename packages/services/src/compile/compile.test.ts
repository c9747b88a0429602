/** The engine itself says what a program must do: each one runs natively and compiled, and the logs must be equal. */
import { expect, test } from "vitest";
import { lastState, runOf } from "../../test/compiled.ts";
import { originalOffset, compile } from "./compile.ts";

/** Shows in which round of promise jobs each other line is logged. */
const ticking = "void (async () => { for (let round = 0; round < 14; round++) log(await round) })();";
const settling = "for (let round = 0; round < 20; round++) await null";

const programs = {
  "the precedence of await": `log(await 1 + 2, -await 3, (await 2) ** 3, await await 4, typeof await "x", (await { a: 1 }).a)`,
  "lines without semicolons": `const a = 1
    await a
    ;[await 2].forEach((one) => log(one))
    let b = log
    await
      b(3)`,
  "this, arguments and names": `const object = { n: 1, async own(x) { const inner = async () => [this.n, arguments[0]]; return inner() } };
    async function named(a, b = 2, ...rest) { return [a, b, rest, arguments.length] }
    log(await object.own(7), await named(1), named.name, named.length, await (async x => ({ x }))(5))`,
  "classes, super and private fields": `class A { async get(x) { return [this.n, x] } static async make() { return new this() } }
    class B extends A { n = 1; #m = 2; field = async () => this.#m; async get(x) { return [...await super.get(x), await this.#own()] } async #own() { this.#m++; return this.#m }
      async ["com" + "puted"]() { return (async () => super.get(0))() } }
    const b = await B.make(); log(await b.get(5), await b.field(), await b.computed())`,
  "try, catch and finally": `async function f() { try { await Promise.reject(new Error("no")) } catch (error) { log(error.message); return await 1 } finally { log(await "end") } }
    log(await f()); await (async () => { throw "early" })().catch(log)`,
  "the order of promises": `const a = (async () => { log(1); await null; log(4); await null; log(7) })();
    Promise.resolve().then(() => log(5)).then(() => log(8)).finally(() => log(9)).then(() => log(11));
    queueMicrotask(() => log(6)); log(2);
    const b = (async () => Promise.resolve("inner"))().then(log); log(3); await a; await b; await new Promise((resolve) => setTimeout(resolve))`,
  "spread objects": `const { a, ...rest } = {...await { a: 1, b: 2 }, c: { ...[3] }, ...{ b: 4 }}; log(a, rest)`,
  "the reason of a signal": `const controller = new AbortController(); const { signal } = controller; const either = AbortSignal.any([signal]);
    log(signal.reason); controller.abort(); controller.abort(2); log(signal.reason === signal.reason, either.reason === signal.reason, signal.reason.name)`,
  thenables: `log(await { then(resolve, reject) { resolve({ then: (again) => again(1) }); reject(2) } }); await Promise.resolve({ then() { throw 3 } }).catch(log)`,
  combinators: `const no = (x) => Promise.reject(x);
    log(await Promise.all([1, Promise.resolve(2)]), await Promise.all([]), await Promise.race([new Promise(() => {}), 3]), await Promise.any([no(1), 4]));
    log(await Promise.allSettled(new Set([no(5), 6]))); await Promise.any([no(1), no(2)]).catch(({ errors }) => log(errors)); await Promise.all([no(7), no(8)]).catch(log)`,
  timers: `setTimeout(() => log("a"), 5); const id = setTimeout(() => log("never"), 5); setTimeout(log, 5, "b"); clearTimeout(id);
    await new Promise((resolve) => setTimeout(resolve, 5));
    let n = 0; await new Promise((resolve) => { const every = setInterval(() => { log(++n); if (n === 3) { clearInterval(every); resolve() } }, 1) })`,
  "async generators": `async function* inner() { try { log(yield 1); yield Promise.resolve(2); yield 3 } finally { log(await "closed") } }
    const object = { async *outer() { yield* [0]; yield* inner(); yield 9 } };
    outside: for await (const x of object.outer()) { for (;;) { log(x); if (x === 2) break outside; continue outside } }
    let a; for await ({ a } of [Promise.resolve({ a: 5 })]) log(a)
    const steps = inner(); log(await Promise.all([steps.next(), steps.next("sent"), steps.return(7), steps.next()]))`,
  "strings and comments in the head of an async loop": `outer: /* http://a */ for await (const { url = "http://shop/a\tb", // the default
    path = \`//\${url}\` } of [{}]) log(url, path)`,
  "subclasses of Promise": `class Lazy extends Promise { constructor() { super((resolve) => resolve(null)) } then(...handlers) { return Promise.resolve(1).then(...handlers) } }
    class Own extends Promise {} class Plain extends Promise { static get [Symbol.species]() { return Promise } } ${ticking}
    log(await new Lazy(), await Promise.all([new Lazy()]), await Own.resolve(2).then((n) => n + 1), await Own.reject(4).then(log).catch(String));
    log([Own.resolve().then(), Own.all([]), Promise.resolve(Own.resolve())].map((one) => one instanceof Own), Plain.resolve().then() instanceof Plain)`,
  "tags of functions": `const show = (...all) => log(all.map((f) => [f[Symbol.toStringTag], f.constructor.name, f.name]));
    show(hoisted, hoisted.bind(null), async function* () {}, async function own() {}, () => async () => {}); async function hoisted() {}
    const arrow = async () => {}
    [1].forEach((one) => log(one))
    let later; later ??= async () => {}; const { usual = async () => {} } = {}; show(arrow, later, usual);
    show(...Object.values({ async a() {}, b: async () => {}, async *["c"]() {}, d() {}, 5: async () => {} }));
    class A { f = this.#p; g = async () => {}; async #p() {} async m({ x }) {} static async s() {} } show(new A().f, new A().g, new A().m, A.s);
    switch (1) { case 1: show(inner); async function inner() {} }`,
  parameters: `const fail = () => { throw new RangeError() }; const arrow = async ({ id }, [b] = [id], ...rest) => [id, b, rest];
    async function usual(a, b = fail(), // a comment
    )
    { return [this, a, b, arguments.length] }
    async function again(a, { b }) { var a, b = b + 1; return [a, b] } async function* eager({ id }) {}
    for (const failed of [arrow(null), usual(1)]) await failed.catch(({ name }) => log(name));
    log(arrow.length, usual.length, await arrow({ id: 1 }), await arrow({}, [2], 3), await usual.call(7, 1, 2, 3), await again(1, { b: 2 }));
    log(await (function () { return (async ({ a }) => [a, arguments[0]])({ a: 1 }) })(2)); try { eager(null) } catch ({ name }) { log(name) }`,
  "changed parameters": `async function own(a, { b }, ...rest) { const read = () => [a, b, rest]; a++; await null; b++; rest = 0; return read() }
    async function shared(a, read = () => a, Reader = class { b = a }) { a++; await null; return [a, read(), new Reader().b] }
    async function repeated(a) { var a; return [a, arguments.length] } async function hidden(a) { function a() {} return typeof a }
    async function* counting(n) { yield n++; yield n } for await (const n of counting(1)) log(n);
    log(await own(1, { b: 2 }, 3), await shared(1), await repeated(1, 2), await hidden(1))`,
  "the end of an async generator": `${ticking}
    async function* guarded(result) { try { yield 1; return result() } catch (error) { log("caught", error) } finally { log("unlock") } }
    for (const result of [() => Promise.resolve().then(() => log("write")), () => Promise.reject("no")]) for await (const x of guarded(result)) log(x);
    const open = guarded(); log(await open.next(), await open.return(Promise.reject("late")), await open.return(Promise.resolve(5)), String(open));
    await guarded().throw("early").catch(log); const queued = guarded(() => 2); await Promise.all([1, 2, 3].map(() => queued.next().then(log)))`,
  "delegation of errors and returns": `${ticking}
    async function* inner() { try { yield 1 } catch (error) { yield error } finally { yield "cleaning" } }
    async function* outer(source) { try { log("result", yield* source) } finally { log("outer") } }
    for (const methods of [["throw", "return", "next", "next"], ["return", "return"], ["throw", "throw", "next"]]) {
      const steps = outer(inner()); for (const method of ["next", ...methods]) await steps[method](method).then(log, log) }
    const list = outer([1, 2]); log(await list.next(), await list.return(3))`,
  "the closing of a loop": `${ticking} const source = (close) => ({ [Symbol.asyncIterator]: () => ({ next: () => ({ value: 1 }), return: close }) });
    for await (const x of [1, Promise.resolve(2)]) log(x);
    for (const close of [() => Promise.reject("closing"), () => 5, undefined]) {
      try { for await (const x of source(close)) throw "body" } catch (error) { log(error) }
      try { for await (const x of source(close)) break } catch (error) { log(error.name ?? error) } }`,
  "changes of variables": `let n = 0, m; const list = [], box = {};
    const add = (x) => (list.push(x), box[x] = ++n); const twice = (x) => () => x *= 2;
    add("a"); (() => { [m] = [n += 2]; delete box.a; box.b ??= 1; box.c?.push(1) })(); do n--; while (n > 1); log(n, m, list, box, twice(2)())`,
  "abort signals": `const controller = new AbortController(); const either = AbortSignal.any([controller.signal, new AbortController().signal]);
    either.addEventListener("abort", () => log(either.reason.name)); controller.abort(); log(either.aborted, AbortSignal.abort(4).reason)`,
};

test.each(Object.entries(programs))("compiled code does what the engine does: %s", async (_, program) => {
  const native = [];
  await new (async () => {}).constructor("log", `"use strict";${program};${settling}`)(
    (...values) => void native.push(values),
  );
  const run = runOf(`return { async A({ report }) {
    const lines = []; const log = (...values) => void lines.push(values);
    ${program}
    ;${settling};report({ lines: JSON.parse(JSON.stringify(lines)) }) } }`);
  expect(native.length).toBeGreaterThan(0);
  expect(lastState(run, "A").lines).toEqual(JSON.parse(JSON.stringify(native)));
});

test.each(Object.entries(programs))("the lines stay, and each word can be found again: %s", (_, program) => {
  const source = `async function main() {\n${program}\n}`;
  const { code, changes } = compile(source, { siteOf: () => null, isShared: true });
  expect(code.split("\n")).toHaveLength(source.split("\n").length);
  for (const { index } of code.matchAll(/\blog\(/g))
    expect(source.slice(originalOffset(index, changes))).toMatch(/^log\(/);
});
