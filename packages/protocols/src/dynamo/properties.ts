/** The properties of Dynamo that hold after every event. */
import type { Monitor, Protocol } from "@lightcone/simulation";
import { areConcurrent } from "../logical-clocks/vector.ts";
import { cached, cachedByFields, type NodesWith } from "../shared/cached.ts";
import type { Key, Message, Objects, State, Timer } from "./state.ts";
import { covers, reconcile, type Version } from "./versions.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "monitors" | "sometimes">;
export type Holding = Pick<State, "stored" | "kept">;
type Nodes = NodesWith<Holding>;

export const siblings = "versions that lie side by side did not know of one another";
export const oneValue = "a vector clock belongs to one version";
export const nothingLost =
  "a write that was acknowledged stays, until a version that descends from it takes its place";

const all = ({ stored, kept }: Holding): readonly Objects[] => [stored, ...Object.values(kept)];

/** Each version as text, with a name that consists of its key and its clock. */
const serializeVersions = (objects: Objects) =>
  Object.entries(objects).flatMap(([key, versions]) =>
    versions.map(({ clock, value }) => ({ name: JSON.stringify([key, clock]), text: JSON.stringify(value) })),
  );
const textsOf = cached(serializeVersions);

function haveOneValue(nodes: Nodes): boolean {
  const values = new Map<string, string>();
  const agrees = ({ name, text }: { readonly name: string; readonly text: string }) => {
    if (!values.has(name)) values.set(name, text);
    return values.get(name) === text;
  };
  return nodes.every(({ state }) => all(state).every((objects) => textsOf(objects).every(agrees)));
}

/** For each key, the acknowledged writes from which no other one descends. Null once one of them is lost. */
type Acknowledged = Readonly<Record<Key, readonly Version[]>> | null;

const checkKept = (nodes: Nodes, known: NonNullable<Acknowledged>) =>
  Object.entries(known).every(([key, versions]) =>
    versions.every((one) =>
      nodes.some(({ state }) => all(state).some((objects) => covers(objects[key] ?? [], one))),
    ),
  );
const areKept = cachedByFields(["stored", "kept"], checkKept);

const acknowledged: Monitor<State, Acknowledged> = {
  init: {},
  step(memory, { node }, nodes) {
    if (memory === null) return null;
    const last = nodes.find(({ id }) => id === node)?.state.acknowledged;
    const known =
      !last || covers(memory[last.key] ?? [], last.version)
        ? memory
        : { ...memory, [last.key]: reconcile([...(memory[last.key] ?? []), last.version]) };
    return areKept(nodes, known) ? known : null;
  },
  holds: (memory) => memory !== null,
};

const checkSiblings = (objects: Objects) =>
  Object.values(objects).every((versions) =>
    versions.every((a, i) => versions.slice(i + 1).every((b) => areConcurrent(a.clock, b.clock))),
  );
const areSiblings = cached(checkSiblings);

const keepOnlySiblings = (nodes: Nodes) =>
  nodes.every(({ state }) => all(state).every((objects) => areSiblings(objects)));

const haveSiblings = (nodes: NodesWith<Pick<State, "stored">>) =>
  nodes.some(({ state }) => Object.values(state.stored).some(({ length }) => length > 1));

export const properties: Properties = {
  always: {
    [siblings]: cachedByFields(["stored", "kept"], keepOnlySiblings),
    [oneValue]: cachedByFields(["stored", "kept"], haveOneValue),
  },
  monitors: { [nothingLost]: acknowledged },
  sometimes: {
    "a key has siblings": cachedByFields(["stored"], haveSiblings),
    "a node keeps something for another one": (nodes) =>
      nodes.some(({ state }) => Object.keys(state.kept).length > 0),
  },
};
