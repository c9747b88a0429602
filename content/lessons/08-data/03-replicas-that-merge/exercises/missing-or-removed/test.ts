import { judge, overInputs } from "lightcone/checkers/judge";
import { observedRemoveSet as _reference } from "lightcone/protocols/crdt";

const _empty: TaggedSet = { tags: [], seen: {} };
const _name = ({ element, node, n }: Tag) => `${element}@${node}${n}`;

/** A copy that has crossed the network shares no objects with the original. */
const _sent = ({ tags, seen }: TaggedSet): TaggedSet => ({ tags: tags.map((tag) => ({ ...tag })), seen });

function _merge(a: TaggedSet, b: TaggedSet): TaggedSet {
  const kept = [
    ...a.tags.filter((tag) => survives(tag, _sent(b))),
    ...b.tags.filter((tag) => survives(tag, _sent(a))),
  ];
  const tags = [...new Map(kept.map((tag) => [_name(tag), tag])).values()];
  return { tags, seen: mergeCounts(a.seen, b.seen) };
}

function _has(set: TaggedSet, expected: readonly string[]) {
  const [found, wanted] = [set.tags.map(_name).sort().join(", "), expected.join(", ")];
  return found === wanted || `The merged set has {${found}} instead of {${wanted}}.`;
}

/** Random updates and merges, next to the same steps on the set with tombstones. */
function _randomRun(): true | string {
  // eslint-disable-next-line no-restricted-properties -- in a cell, this function draws from the seed
  const pick = (count: number) => Math.floor(Math.random() * count);
  const start = { set: _empty, model: _reference.empty };
  const current = [start, start, start];
  const sent = [start];
  const story: string[] = [];
  for (let step = 1; step <= 14; step++) {
    const [at, action, element] = [pick(3), pick(4), pick(2) === 0 ? "milk" : "bread"];
    const node = "ABC"[at]!;
    let { set, model } = current[at]!;
    if (action === 0) {
      set = addTo(set, element, node);
      model = _reference.add(model, element, `${node}${set.seen[node]}`);
      story.push(`${step}. ${node} adds ${element}.`);
    } else if (action === 1) {
      [set, model] = [removeFrom(set, element), _reference.remove!(model, element)];
      story.push(`${step}. ${node} removes ${element}.`);
    } else {
      const from = pick(sent.length);
      [set, model] = [_merge(set, sent[from]!.set), _reference.merge(model, sent[from]!.model)];
      story.push(`${step}. ${node} merges ${from === 0 ? "the empty copy" : `the copy from step ${from}`}.`);
    }
    sent.push((current[at] = { set, model }));
    const verdict = _has(
      set,
      model.added.filter((tag) => !model.removed.includes(tag)),
    );
    if (verdict !== true) return `${story.join(" ")} ${verdict}`;
  }
  return true;
}

const _milk = addTo(_empty, "milk", "A");

judge({
  "an addition reaches a brand-new replica": () => _has(_merge(_empty, _milk), ["milk@A1"]),

  "a tag that both replicas have stays": () => _has(_merge(_milk, _milk), ["milk@A1"]),

  "an emptied set stays empty when it merges an older copy": () =>
    _has(_merge(removeFrom(_milk, "milk"), _milk), []),

  "if milk is removed and added again, a merge keeps exactly the new tag": () =>
    _has(_merge(addTo(removeFrom(_milk, "milk"), "milk", "A"), _milk), ["milk@A2"]),

  "a removal and concurrent additions at A and at B leave exactly the two new tags": () => {
    const again = _merge(removeFrom(_milk, "milk"), addTo(_milk, "milk", "A"));
    return _has(_merge(again, addTo(_empty, "milk", "B")), ["milk@A2", "milk@B1"]);
  },

  "the set has the same tags as the set with tombstones, in 200 random runs": () =>
    Array.from({ length: 200 }, _randomRun).find((verdict) => verdict !== true) ?? true,

  "a merge keeps exactly the elements that nobody removed, after many additions at A": () =>
    overInputs(_merge, (pick) => {
      const fates = pick.list(1, 25, () => pick.oneOf(["kept", "removed"]));
      const copied = pick.integer(0, fates.length);
      const items = fates.map((_, i) => `item${i + 1}`);
      const setOf = (elements: string[]) => elements.reduce((set, item) => addTo(set, item, "A"), _empty);
      const removed = items.filter((_, i) => i < copied && fates[i] === "removed");
      const atB = removed.reduce((set, item) => removeFrom(set, item), setOf(items.slice(0, copied)));
      const left = setOf(items).tags.filter(({ element }) => !removed.includes(element));
      return {
        args: [setOf(items), atB],
        story: `A adds item1 to item${items.length}. B has the first ${copied}, and removes ${removed.join(", ") || "none"}.`,
        check: (merged) => _has(merged, left.map(_name).sort()),
      };
    }),
  "a tag is not mistaken for one of a node with a similar name": () =>
    overInputs(
      _merge,
      (pick) => {
        const adders = ["A", "A1", "a"].flatMap((node) => pick.list(0, 40, () => node));
        const all = adders.reduce((set, node, i) => addTo(set, `item${i + 1}`, node), _empty);
        const removed = all.tags.filter(() => pick.oneOf([false, true]));
        const rest = removed.reduce((set, { element }) => removeFrom(set, element), all);
        return {
          args: [all, rest],
          story: `Two copies have {${all.tags.map(_name).join(", ")}}, from the nodes A, A1 and a. One removes {${removed.map(_name).join(", ")}}.`,
          check: (merged) => _has(merged, rest.tags.map(_name).sort()),
        };
      },
      { count: 40 },
    ),
});
