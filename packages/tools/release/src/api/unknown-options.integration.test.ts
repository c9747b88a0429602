/**
 * Finds every object that a public function takes, at any depth, from the types of the entry points. Each one must refuse an
 * unknown key, unless this file lists it as data. So a new function or option cannot forget the check.
 */
import { join } from "node:path";
import { entryPoints } from "@lightcone/cli/entry-points";
import ts from "typescript";
import { afterAll, expect, test, vi } from "vitest";
import { root } from "../places.mjs";

const entries = entryPoints()
  .filter(({ name }) => ![".", "protocols/claims"].includes(name))
  .map(({ name, source }) => ({ name, file: join(root, source) }));
const modules = Object.fromEntries(
  await Promise.all(entries.map(async ({ name, file }) => [name, await import(file)])),
);

const words = (text: string) => text.trim().split(/\s+/);

/** Values of these types are results, states and messages, or come from a function that has checked them. */
const dataTypes = words(`
  Run Execution Meter Stream Summary Distribution RunReport HistoryEvent Verdict TransactionVerdict TransactionAnomaly
  Report CheckedReport ExamineProgress WorkloadResults MutantsReport Judgment Float64Array Uint8Array Chart Sweep SweepMeasure
  Protocol AnyProtocol SystemModel Timing Failures Clocks Storage Topology Latency LatencyOf Workload Fault Edit
  Context NodeView State Message Operation Entry Transaction MessageName Checks Verbs SeedMemory Handlers Point Hidden
  Chain Tag Placed Cell Store Suspicions Certificate Breaker QuorumSystem Log Place Configuration Replica Bank History Legs
  Outcomes Version Past Chances HybridTime Asked Gaps Counted Difference Snapshot Answer Ballot Item Block Received Promised
  Worker ViewChange RaftEntry Machine Service Application Ring MerkleTree Sample Recording AnyRun Mode
`);

/** A function's name stands for all its arguments, "f.2" for the second one, and "f.2.x" for its field x. */
const exceptions = [
  // They read some fields of a larger value, such as a state.
  "shareInterval decision boundOf remember properties fails.2.checked transactions.1.mix",
  // `playRounds` calls it with the messages of a node.
  "nobodyFails",
  // They take schedules, which are usually generated.
  "crashing runPattern.3 speaker",
  // The value is only passed on, and `simulate`, `inRounds` or the protocol checks it.
  "systemModel.1.timing play.3 traitor.2 playRounds.1.eventually playRounds.1.monitors",
  // `sketch` refuses these shapes with a message of its own.
  "sketch.1.wide.shapes sketch.1.narrow.shapes",
  // These are the names of services or checks, an address, and the runtime's own settings.
  "simulateServices.1 judge.1 loadService.1 shareExploration",
].flatMap(words);

const sim = modules.simulation;
const protocol = modules["protocols/ping"].ping();
const model = sim.steady({ latencyMs: 10, loss: 0, failures: sim.crashRecovery({ f: 1 }) });
const run = sim.simulate(protocol, { nodes: 2, model, until: { timeMs: 100 } });
const { register } = modules.checkers;
const services = { shop: () => new Response() };

/** Valid values for the other arguments and for required options, by path or by type. The rest are made up. */
const samples = {
  Protocol: protocol,
  AnyProtocol: protocol,
  SystemModel: model,
  Timing: model.timing,
  Latency: model.links.latency,
  Run: run,
  Execution: sim.executionOf(run),
  AnySpecification: register,
  Delay: { afterMs: 1 },
  TransitionSystem: { initial: [0], next: () => [] },
  "defineServices.1": services,
  "simulateServices.1": services,
  "serviceChecks.2": { specification: register },
  "testService.2": { specification: register },
  "fanOutQuantileMs.4": 0.5,
  "runSchedule.1": "T1: begin\nT1: commit",
};

/** These functions show a mistake only in their result, or when it is used. */
const uses = {
  byExploration: (check) => check(protocol),
  bySweep: (check) => check(protocol),
  examine: ({ reason }) => Promise.reject(new Error(reason)),
};

const program = ts.createProgram(
  entries.map(({ file }) => file),
  { strict: true, module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ESNext, types: [] },
);
const checker = program.getTypeChecker();

function nameType(type) {
  const name = (type.aliasSymbol ?? type.symbol)?.name;
  return ["Pick", "Omit", "Partial", "Readonly"].includes(name) ? nameType(type.aliasTypeArguments[0]) : name;
}

function readType(symbol) {
  const type = checker.getNonNullableType(checker.getTypeOfSymbol(symbol));
  return type.isTypeParameter() ? (checker.getBaseConstraintOfType(type) ?? type) : type;
}

const isObject = (type) => type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection);

function makeSample(type, path) {
  const known = [path, nameType(type)].find((name) => Object.hasOwn(samples, name));
  if (known) return samples[known];
  if (dataTypes.includes(nameType(type))) return {};
  if (type.flags & ts.TypeFlags.BooleanLike) return true;
  if (type.isUnion()) return makeSample(type.types[0], path);
  if (type.isLiteral()) return type.value;
  if (type.flags & ts.TypeFlags.String) return "A";
  if (!isObject(type)) return 1;
  if (type.getCallSignatures().length > 0) return () => true;
  if (checker.isTupleType(type)) return checker.getTypeArguments(type).map((item) => makeSample(item, path));
  if (checker.isArrayType(type)) return [];
  const required = type.getProperties().filter(({ flags }) => !(flags & ts.SymbolFlags.Optional));
  return Object.fromEntries(
    required.map((field) => [field.name, makeSample(readType(field), `${path}.${field.name}`)]),
  );
}

/** For each object within a type: its path, and a value of the type in which that object has an unknown key. */
function spoil(type, path, outer = []) {
  if (outer.includes(type) || dataTypes.includes(nameType(type)) || exceptions.includes(path)) return [];
  if (outer.length > 0 && nameType(type) === "AnySpecification") return []; // `checkLinearizability` checks it
  const spoilPart = (part, partPath, wrap) =>
    spoil(part, partPath, [...outer, type]).map((found) => ({ path: found.path, value: wrap(found.value) }));
  if (type.isUnion())
    return type.types.flatMap((each) => spoilPart(each, path, (value) => value)).slice(0, 1);
  if (!isObject(type) || type.getCallSignatures().length > 0) return [];
  if (type.getStringIndexType()) return spoilPart(type.getStringIndexType(), path, (item) => ({ A: item }));
  if (type.getNumberIndexType()) return spoilPart(type.getNumberIndexType(), path, (item) => [item]);
  if (type.getProperties().length === 0) return [];
  const valid = makeSample(type, path);
  const nested = type
    .getProperties()
    .flatMap((field) =>
      spoilPart(readType(field), `${path}.${field.name}`, (part) => ({ ...valid, [field.name]: part })),
    );
  return [{ path, value: { ...valid, unknownOption: 1 } }, ...nested];
}

function listCalls(name, symbol, call) {
  if (exceptions.includes(name)) return [];
  const signatures = checker.getTypeOfSymbol(symbol).getCallSignatures();
  return signatures.flatMap(({ parameters }) => {
    const valid = parameters.map((parameter, index) =>
      checker.isOptionalParameter(parameter.valueDeclaration)
        ? undefined
        : makeSample(readType(parameter), `${name}.${index + 1}`),
    );
    return parameters.flatMap((parameter, index) =>
      spoil(readType(parameter), `${name}.${index + 1}`).map(({ path, value }) => ({
        path,
        call: async () => {
          const result = await call(...valid.with(index, value));
          return uses[name]?.(result);
        },
      })),
    );
  });
}

function listCallsOfExport(entry, symbol) {
  const value = modules[entry][symbol.name];
  if (value === undefined) return [];
  if (symbol.name !== "field") return listCalls(symbol.name, symbol, value);
  return readType(symbol)
    .getProperties()
    .flatMap((kind) => listCalls(`field.${kind.name}`, kind, value[kind.name]));
}

const calls = entries.flatMap(({ name: entry, file }) =>
  checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
    .flatMap((symbol) => listCallsOfExport(entry, symbol))
    .map(({ path, call }) => ({ entry, path, call })),
);

vi.stubGlobal("fetch", undefined); // as in a cell, where a service needs no file
afterAll(() => void vi.unstubAllGlobals());

test("the search finds options, nested options, items of lists and sets of rules", () => {
  expect(calls.map(({ path }) => path)).toEqual(
    expect.arrayContaining(["partition.2", "raft.2", "tcp.1.users.keepAlive", "scripted.1", "loadService.2"]),
  );
});

test.for(calls)("in $entry, $path refuses an unknown key, and lists the valid ones", async ({ call }) => {
  await expect(call()).rejects.toThrow(/has no "unknownOption".* one of \w/);
});
