import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { asynchronous, systemModel } from "lightcone/simulation";

/** The store after these requests, and whether it accepted the last one. */
function _after(...requests: Access[]) {
  let store: Store = { count: 0, highest: 0 };
  let isAccepted = true;
  for (const request of requests) {
    const next = serve(store, request);
    isAccepted = next !== "refused";
    if (next !== "refused") store = next;
  }
  return { store, isAccepted };
}
const _read = (token: number): Access => ({ type: "Read", token });
const _write = (token: number, count: number): Access => ({ type: "Write", token, count });

/** Holders read in any order, and some write at once. Then one of them writes. */
function _manyHolders(pick: Picker) {
  let latest = 0;
  const tokens = pick.shuffled(pick.list(1, 12, () => (latest += pick.integer(1, 1_000_000))));
  const writer = pick.oneOf([latest, pick.oneOf(tokens)]);
  const earlier = tokens.flatMap((token) =>
    pick.oneOf([false, true]) ? [_read(token), _write(token, 1)] : [_read(token)],
  );
  const steps = earlier.map(({ type, token }) => `${token} ${type === "Read" ? "reads" : "writes"}`);
  return {
    args: [...earlier, _write(writer, 1)],
    story: `Token ${steps.join(", ")}, and then a write with token ${writer} arrives.`,
    check: ({ isAccepted }: ReturnType<typeof _after>) =>
      isAccepted === (writer === latest) || `The store ${isAccepted ? "accepts" : "refuses"} the write.`,
  };
}

judge({
  "a holder that is alone can read once and then write its value": () => {
    for (const token of [1, 34]) {
      const { store, isAccepted } = _after(_read(token), _write(token, 7));
      if (!_after(_read(token)).isAccepted || !isAccepted)
        return fails(`The store refuses the holder with token ${token}.`, { reason: "refused" });
      if (store.count !== 7)
        return fails(`The holder writes 7, but the count is ${store.count}.`, { reason: "value" });
    }
    return true;
  },

  "with two workers, every saved sale is counted, in every order of events": () => {
    const model = systemModel({ timing: asynchronous() });
    const exploration = explore(tickets(serve), { nodes: ticketNodes, model });
    // A successful exploration would report statistics that this lesson does not explain.
    return (exploration.verdict.kind === "ok" && exploration.unreached.length === 0) || exploration;
  },

  "the worker with the highest token is never refused": () => {
    if (!_after(_read(1), _read(2), _write(2, 1)).isAccepted)
      return fails("Token 1 reads, and token 2 reads. Then the store refuses the write with token 2.", {
        reason: "next",
      });
    for (const again of [_read(1), _write(1, 2)])
      if (!_after(_read(1), _write(1, 1), again).isAccepted)
        return fails(`Token 1 reads and writes. Then the store refuses another ${again.type} with token 1.`, {
          reason: "again",
        });
    return (
      _after(_read(2), _read(1), _write(2, 1)).isAccepted ||
      "Token 2 reads, and then a late read with token 1 arrives. Now the store refuses the write with token 2."
    );
  },

  "token 34 cannot write after tokens 33, 35 and 34 have read": () =>
    !_after(_read(33), _read(35), _read(34), _write(34, 1)).isAccepted ||
    "Tokens 33, 35 and 34 read, in this order. Then the store accepts a write with token 34.",

  "among many holders, only the latest one can write": () => overInputs(_after, _manyHolders),
});
