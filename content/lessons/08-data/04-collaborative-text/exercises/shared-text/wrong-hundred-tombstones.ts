/** Your replica still has the deleted letters. What hides one of them after many later deletions? */
import { defineProtocol, effects } from "lightcone/simulation";

type TextRequest =
  | { f: "insert"; position: number; character: string }
  | { f: "delete"; position: number }
  | { f: "read" };
type Letter = {
  id: string;
  time: number;
  parent: string | null; // the letter after which this one was typed
  character: string;
};
type Replica = { letters: Letter[]; deleted: string[] };
type Change = { type: "Insert"; letter: Letter } | { type: "Delete"; target: string };
const { broadcast, reply } = effects<Change>();

/** The children of `parent`, each followed by its descendants. */
function walk(letters: Letter[], parent: string | null): Letter[] {
  function newestFirst(a: Letter, b: Letter) {
    if (a.time !== b.time) return b.time - a.time;
    return a.id < b.id ? 1 : -1;
  }
  return letters
    .filter((letter) => letter.parent === parent)
    .sort(newestFirst)
    .flatMap((letter) => [letter, ...walk(letters, letter.id)]);
}

function visible({ letters, deleted }: Replica) {
  return walk(letters, null).filter(({ id }) => !deleted.includes(id));
}

function textIn(state: Replica) {
  return visible(state)
    .map(({ character }) => character)
    .join("");
}

function add(state: Replica, letter: Letter) {
  return { ...state, letters: [...state.letters, letter] };
}

function hide(state: Replica, target: string) {
  return { ...state, deleted: [...state.deleted, target].slice(-100) };
}

const sharedText = defineProtocol<Replica, Change>({
  name: "shared text",
  init: () => [{ letters: [], deleted: [] }],
  onRequest(state, { id, operation }, { self, peers }) {
    const request = operation as TextRequest;
    if (request.f === "read") return [state, reply(id, textIn(state))];
    if (request.f === "delete") {
      const target = visible(state)[request.position]!;
      return [
        hide(state, target.id),
        reply(id, target.character),
        ...broadcast(peers, { type: "Delete", target: target.id }),
      ];
    }
    const times = state.letters.map((letter) => letter.time);
    const time = Math.max(0, ...times) + 1;
    const parent = visible(state)[request.position - 1]?.id ?? null;
    const letter = {
      id: `${time}@${self}`,
      time,
      parent,
      character: request.character,
    };
    const next = add(state, letter);
    return [next, reply(id, textIn(next)), ...broadcast(peers, { type: "Insert", letter })];
  },
  onMessage: {
    Insert(state, { letter }) {
      return [add(state, letter)];
    },
    Delete(state, { target }) {
      return [hide(state, target)];
    },
  },
  view: (state) => ({ text: textIn(state) }),
});
