import { fails, judge } from "lightcone/checkers/judge";
import { defineServices, type Service } from "lightcone/services";
import { crash, type Fault, pause, simulate } from "lightcone/simulation";

const _payments = ["10", "10", "25"];

const _worker: Service = ({ self, report }) => {
  async function consume() {
    const offsets: number[] = [];
    while (true) {
      const payment = await callBroker("/poll", { worker: self });
      if (payment === null) {
        await sleep(100);
        continue;
      }
      offsets.push(payment.offset);
      report({ offsets });
      await credit(payment.offset, Number(payment.item));
      await callBroker("/commit", { worker: self, partition: 0, next: payment.offset + 1 });
    }
  }
  void consume();
};

const _database =
  (interestMs: number[]): Service =>
  ({ report }) => {
    let account = { holder: "Ann", balance: 0 };
    let version = 1;
    function write(next: typeof account) {
      account = next;
      version++;
      report({ balance: account.balance ?? null, holder: account.holder ?? null });
    }
    for (const atMs of interestMs)
      setTimeout(() => write({ ...account, balance: account.balance + 1 }), atMs);
    return async (request) => {
      if (request.method === "PUT") {
        const next = await request.json();
        const expected = request.headers.get("If-Match");
        if (expected !== null && expected !== `"${version}"`) return Response.json(null, { status: 412 });
        write(next);
      }
      return Response.json(account, { headers: { ETag: `"${version}"` } });
    };
  };

function _play(faults: Fault[], interestMs: number[] = [], payments = _payments, timeMs = 2_000) {
  const services = { broker: brokerOf([payments], ["A", "B"]), database: _database(interestMs) };
  const run = simulate(defineServices({ ...services, A: _worker, B: _worker }, { startDate: "2025-01-15" }), {
    nodes: ["broker", "A", "database", "B"],
    model: dataCenter,
    faults,
    until: { timeMs },
  }).drawn({
    view: ({ owners, balance = 0, offsets = [] }, { self }) => {
      if (self === "broker") return { owner: owners?.[0] ?? null };
      return self === "database" ? { balance } : { "offsets fetched": offsets };
    },
    narrate({ node, from, message, before, state }) {
      if (node === "database" && state.balance !== before?.balance)
        return `${from ?? "The bank"} sets the balance to ${state.balance}.`;
      if (node === "database" && message?.request === "GET /account")
        return `${from} reads a balance of ${state.balance ?? 0}.`;
      const hasFetched = state.offsets?.length > (before?.offsets?.length ?? 0);
      return hasFetched && `${node} fetches the payment at offset ${state.offsets.at(-1)}.`;
    },
  });
  const [broker, , database] = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state);
  return {
    run,
    payments,
    timeMs,
    committed: broker!.bookmarks[0],
    balance: database!.balance ?? 0,
    holder: database!.holder,
  };
}

/** The event after which the balance no longer changes. */
function _lastWrite(run: ReturnType<typeof _play>["run"]) {
  const balanceAt = (event: number) => run.worldAt(event).nodes[2]!.state?.balance;
  let event = run.metrics.events - 1;
  const final = balanceAt(event);
  while (event > 0 && balanceAt(event - 1) === final) event--;
  return event;
}

function _hasBalance(
  { run, payments, timeMs, committed, balance }: ReturnType<typeof _play>,
  expected: number,
  story: string,
) {
  if (committed < payments.length)
    return fails(
      `${story} After ${timeMs / 1_000} seconds, only ${committed} of ${payments.length} payments are committed.`,
      {
        shows: run,
        reason: "stuck",
      },
    );
  return (
    balance === expected ||
    fails(`${story} The balance ends at ${balance} instead of ${expected}.`, {
      shows: run,
      event: _lastWrite(run),
      reason: balance > expected ? "too much" : "too little",
    })
  );
}

/** A message takes 10 ms, so these times hit every message of the first two payments. */
function _atEveryMoment(check: (atMs: number) => ReturnType<typeof _hasBalance>) {
  for (let atMs = 5; atMs < 160; atMs += 10) {
    const result = check(atMs);
    if (result !== true) return result;
  }
  return true;
}

judge({
  "payments of 10, 10 and 25 add up to 45": () => _hasBalance(_play([]), 45, "Nothing fails."),

  "three payments add up wherever A crashes": () =>
    _atEveryMoment((atMs) =>
      _hasBalance(_play([crash("A", { atMs })]), 45, `A crashes at ${atMs} ms, and B takes over.`),
    ),

  "three payments add up wherever A freezes": () =>
    _atEveryMoment((atMs) =>
      _hasBalance(
        _play([pause("A", { atMs, forMs: 1200 })]),
        45,
        `A freezes at ${atMs} ms, and wakes up after B has taken over.`,
      ),
    ),

  "the balance is right if the bank pays interest once": () =>
    _atEveryMoment((atMs) =>
      _hasBalance(_play([], [atMs]), 46, `The bank adds 1 in interest at ${atMs} ms.`),
    ),

  "the account keeps its other fields": () =>
    _play([]).holder === "Ann" || "After the payments, the account no longer has the name of its holder.",

  "the balance is right if the bank pays interest up to 150 times in a row": () => {
    for (const length of [10, 40, 150]) {
      const interestMs = Array.from({ length }, (_, i) => 5 + 15 * i);
      const story = `B is down, and the bank adds 1 in interest every 15 ms, ${length} times.`;
      const result = _hasBalance(
        _play([crash("B", { atMs: 1 })], interestMs, _payments, 10_000),
        45 + length,
        story,
      );
      if (result !== true) return result;
    }
    return true;
  },
  "twelve payments add up through freezes, a crash and interest": () =>
    _atEveryMoment((atMs) => {
      const payments = ["10", "10", "0", "25", "1", "2", "3", "4", "5", "100", "20", "20"];
      const faults = [
        pause("A", { atMs, forMs: 2_000 }),
        pause("B", { atMs: 1_300, forMs: 1_000 }),
        crash("A", { atMs: 2_000 + 2 * atMs }),
      ];
      const story = `A freezes at ${atMs} ms for two seconds, and crashes ${atMs} ms after waking up. B freezes at 1300 ms for a second. The bank adds 1 in interest three times.`;
      return _hasBalance(_play(faults, [35, 700, 2_025 + atMs], payments, 5_000), 203, story);
    }),
  "the balance is right if A sleeps through up to 260 payments": () => {
    for (const length of [15, 40, 260]) {
      // B takes over within 600 ms, and normally needs 80 ms for a payment.
      const forMs = 1_000 + 100 * length;
      const payments = Array.from({ length }, () => "1");
      const story = `There are ${length} payments of 1. A freezes at 5 ms, for ${forMs / 1_000} seconds.`;
      const result = _hasBalance(
        _play([pause("A", { atMs: 5, forMs })], [], payments, 3 * forMs),
        length,
        story,
      );
      if (result !== true) return result;
    }
    return true;
  },
});
