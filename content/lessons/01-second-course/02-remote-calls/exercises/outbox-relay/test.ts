import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";

type _World = {
  outbox: Parameters<typeof nextId>[0];
  open: readonly number[]; // transactions that have an id, but have not committed
  relay: { id: number; isPublished: boolean } | null;
  broker: readonly number[];
  crashes: number;
};
type _Setting = { ids: readonly number[]; crashes: number; inOrder: boolean };

function* _steps(world: _World, setting: _Setting) {
  const { outbox, open, relay, broker, crashes } = world;
  const step = (label: string, change: Partial<_World>) => ({ label, state: { ...world, ...change } });

  for (const id of setting.inOrder ? open.slice(0, 1) : open) {
    const rows = [...outbox.rows, { id, sent: false }].sort((a, b) => a.id - b.id);
    yield step(`Row ${id} commits.`, { outbox: { ...outbox, rows }, open: open.filter((one) => one !== id) });
  }
  if (relay === null) {
    const id = nextId(outbox) ?? null;
    if (id !== null)
      yield step(`The relay picks row ${id}.`, {
        outbox: beforePublishing(outbox, id),
        relay: { id, isPublished: false },
      });
    return;
  }
  const { id, isPublished } = relay;
  yield isPublished
    ? step("The confirmation arrives.", { outbox: afterConfirmation(outbox, id), relay: null })
    : step(`The broker gets row ${id}.`, { broker: [...broker, id], relay: { id, isPublished: true } });
  if (crashes < setting.crashes)
    yield step("The relay crashes and restarts.", { relay: null, crashes: crashes + 1 });
}

/** Tries every order of commits, steps of the relay, and crashes. */
const _explored = (setting: _Setting) => {
  const { ids, inOrder } = setting;
  const initial: _World = { outbox: { rows: [], cursor: 0 }, open: ids, relay: null, broker: [], crashes: 0 };
  const { verdict } = explore({
    initial: [initial],
    next: (world: _World) => _steps(world, setting),
    always: {
      "This row has not committed.": ({ broker, open }: _World) =>
        broker.every((id) => ids.includes(id) && !open.includes(id)),
      "No crash explains this duplicate.": ({ broker, crashes }: _World) =>
        broker.length - new Set(broker).size <= crashes,
      "The broker has the rows in the wrong order.": ({ broker }: _World) =>
        !inOrder || [...new Set(broker)].every((id, i, firsts) => i === 0 || firsts[i - 1]! < id),
      "The relay finds nothing more to do, but the broker lacks a row.": ({
        outbox,
        open,
        relay,
        broker,
      }: _World) =>
        open.length > 0 ||
        relay !== null ||
        (nextId(outbox) ?? null) !== null ||
        ids.every((id) => broker.includes(id)),
    },
  });
  if (verdict.kind !== "illegal") return verdict.kind === "ok" || "The relay has too many states to check.";
  const { steps, property } = verdict.counterexample;
  const story = steps.slice(1).map(({ label }) => label);
  return fails([...story, property].join(" "), { reason: property });
};

function _clearsBacklog(length: number) {
  const rows = Array.from({ length }, (_, i) => ({ id: i + 1, sent: false }));
  let outbox: _World["outbox"] = { rows, cursor: 0 };
  for (let id = 1; id <= length; id++) {
    const picked = nextId(outbox);
    if (picked !== id)
      return `Rows 1 to ${length} have committed. The oldest unpublished one is ${id}, but nextId returns ${picked}.`;
    outbox = afterConfirmation(beforePublishing(outbox, id), id);
  }
  return true;
}

/** The rows of a batch commit together, when the relay has finished the batch before. */
function _publishInBatches(batches: number[][]) {
  let outbox: _World["outbox"] = { rows: [], cursor: 0 };
  for (const ids of batches) {
    const rows = [...outbox.rows, ...ids.map((id) => ({ id, sent: false }))].sort((a, b) => a.id - b.id);
    outbox = { ...outbox, rows };
    for (const id of ids) {
      const picked = nextId(outbox);
      if (picked !== id) return `When row ${id} is the oldest that waits, nextId returns ${picked}.`;
      outbox = afterConfirmation(beforePublishing(outbox, id), id);
    }
    const extra = nextId(outbox) ?? null;
    if (extra !== null) return `When all rows are confirmed, nextId returns ${extra}.`;
  }
  return true;
}

function _pickLateRows(pick: Picker) {
  const step = pick.integer(1, 10 ** 9);
  const late = pick.integer(1, 40);
  const early = pick.integer(1, 1_200);
  const ids = Array.from({ length: late + early + 1 }, (_, i) => 1 + i * step);
  const batches = [ids.slice(late, -1), [...ids.slice(0, late), ids.at(-1)!]];
  return {
    args: [batches] as const,
    story: `The ids start at 1, and grow by ${step}. The relay publishes ${early} of the rows, and then the ${late} before them and one newer row commit.`,
    check: (outcome: ReturnType<typeof _publishInBatches>) => outcome,
  };
}

judge({
  "without failures, three rows that commit in order are then published once each, oldest first": () =>
    _explored({ ids: [1, 2, 3], crashes: 0, inOrder: true }),
  "two rows that commit in order are published correctly, even if the relay crashes": () =>
    _explored({ ids: [1, 2], crashes: 2, inOrder: true }),
  "the broker gets just the rows it should if rows 1 to 3 commit in any order and the relay may crash": () =>
    _explored({ ids: [1, 2, 3], crashes: 1, inOrder: false }),
  "the same holds for rows 1, 3 and 8, if the transactions in between abort": () =>
    _explored({ ids: [1, 3, 8], crashes: 1, inOrder: false }),

  "rows that stay in the outbox keep their ids": () => {
    const outbox = { rows: [1, 2].map((id) => ({ id, sent: false })), cursor: 0 };
    const { rows } = afterConfirmation(beforePublishing(outbox, 1), 1);
    return (
      rows.every(({ id }) => id === 1 || id === 2) ||
      `After row 1 is confirmed, the rows are ${JSON.stringify(rows)}.`
    );
  },

  "rows 9, 10, 11 and 20000 are published correctly": () => {
    const setting = { ids: [9, 10, 11, 20_000], crashes: 2 };
    const inOrder = _explored({ ...setting, inOrder: true });
    return inOrder === true ? _explored({ ...setting, crashes: 1, inOrder: false }) : inOrder;
  },

  "if rows 1 and 3 commit after row 2 is confirmed, row 1 comes next": () => {
    const outbox = afterConfirmation(beforePublishing({ rows: [{ id: 2, sent: false }], cursor: 0 }, 2), 2);
    const id = nextId({ ...outbox, rows: [{ id: 1, sent: false }, ...outbox.rows, { id: 3, sent: false }] });
    return (
      id === 1 || `Row 2 is published and confirmed. Then rows 1 and 3 commit, and nextId returns ${id}.`
    );
  },

  "a backlog of 30 rows is published completely, oldest first": () => _clearsBacklog(30),
  "so is a backlog of 1,200 rows": () => _clearsBacklog(1_200),
  "rows that commit long after many later ones are still published, oldest first": () =>
    overInputs(_publishInBatches, _pickLateRows, { count: 30 }),
});
