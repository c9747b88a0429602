import { expect, test } from "vitest";
import { changesWords, eventWords, shortened } from "./event-words.ts";

test("the body of a request gets spaces, but its path does not", () => {
  const execution = {
    nodes: ["shop", "Ann"],
    clients: 0,
    states: [{}],
    messages: [{ type: "Call", id: 1, request: "POST /cart?items=a,b:c", body: '{"a":1,"b":2}' }],
    envelopes: [{ from: 1, to: 0, message: 0, sentAt: 0 }],
    events: [{ kind: "message", node: 0, envelope: 0, at: 1, before: 0, after: 0 }],
  };
  expect(eventWords(execution, 0)).toBe(
    "shop receives POST /cart?items=a,b:c (call 1) {a: 1, b: 2} from Ann",
  );
});

function describeChange(before, after) {
  const events = [{ kind: "sync", node: 0, at: 1, before: 0, after: 1 }];
  return changesWords({ nodes: ["A"], clients: 0, states: [before, after], events }, 0);
}

const seat = (status) => ({ user: "c1", status, at: 1736942400008 });

test("a change of a long value names the part that differs", () => {
  expect(describeChange({ seats: { A: seat("held") } }, { seats: { A: seat("confirmed") } })).toBe(
    'seats.A.status "held" → "confirmed"',
  );
  expect(describeChange({ rows: { A: [seat("held")] } }, { rows: { A: [seat("free")] } })).toBe(
    'rows.A[0].status "held" → "free"',
  );
});

test("a change of a short value shows all of it", () =>
  expect(describeChange({ votes: { A: [1, 2] } }, { votes: { A: [1, 3] } })).toBe("votes.A [1, 2] → [1, 3]"));

test("a change in the middle of a long string is shown", () => {
  const page = (word) => ({ page: `${"a".repeat(100)}${word}${"z".repeat(100)}` });
  expect(describeChange(page("held"), page("free"))).toMatch(/^page "…a+heldz+…z+" → "…a+freez+…z+"$/);
});

test("a new record shows its fields", () => {
  const order = { id: "order-c1-1", ...seat("held"), until: 1736942410008 };
  expect(describeChange({ seats: {} }, { seats: { A: order } })).toBe(
    'seats.A = {id: "order-c1-1", user: "c1", status: "held", at: 1736942400008, until: 1736942410008}',
  );
});

test("a cut never falls into a short string", () => {
  const text = '["reserved", "confirmed", "canceled", "refunded", "held"]';
  expect(shortened(text, 30)).toBe('["reserved", "confirmed"…"refunded", "held"]');
  expect(shortened('{user: "c1", status: "held", at: 1736942400008}', 44)).toContain('"held"');
});
