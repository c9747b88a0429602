/** Runs the lines of a schedule on the database, and describes what each of them did. */
import { type HistoryEvent, Mistake, type VersionsView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { Database, type Statement } from "./isolation.ts";
import { type LevelName, type Rules, rulesOf } from "./levels.ts";
import { type Line, mistakeIn, readSchedule, start } from "./read-schedule.ts";
import { comparisons, type Sum } from "./steps.ts";
import { historyOfTransactions, type Stored, type Transaction } from "./transaction.ts";
import { versionsView } from "./view.ts";

/** What a schedule did. */
export type ScheduleRun = {
  /** A table of the steps in the order in which they ran, with their results. A step that waits appears twice. */
  readonly steps: {
    readonly columns: readonly string[];
    readonly rows: readonly (readonly [who: string, step: string, result: string])[];
  };
  /** A figure for `show`: the versions of each key, oldest first, with their writers and readers. */
  readonly versions: { readonly figure: { readonly "stored versions": VersionsView } };
  /** What the clients saw, for `checkTransactions`. */
  readonly history: readonly HistoryEvent[];
  /** The value of each written key at the end. */
  readonly final: Readonly<Record<string, Stored>>;
  /** The transactions that the database aborted. The second transaction of Ann is called "Ann 2". */
  readonly aborted: readonly string[];
  /** The transactions that had to wait for a lock. */
  readonly waited: readonly string[];
};

type Client = {
  /** The lines that are due. The first one waits for a lock. */
  readonly queue: Line[];
  /** Its transactions; the last one is open unless `known` is null. */
  readonly transactions: Transaction[];
  /** The values that its open transaction has read or written. */
  known: Map<string, Stored> | null;
  isWaiting: boolean;
};

/**
 * Runs a schedule at an isolation level. Each line has a name, a colon and a step, and `//` begins a comment:
 *
 * - `start: x = 1, y = 2` in the first line gives keys their initial values.
 * - `Ann: read x, y` reads. `read x for update` also locks the key as a write would.
 * - `Ann: write x = x + 1 if y > 0` writes a sum of whole numbers and of values that the transaction has read. The
 *   condition is optional. A key without a value counts as 0.
 * - `Ann: append 5 to z` extends a list.
 * - `Ann: commit` or `Ann: abort` ends the transaction. Ann's next step begins a new one.
 * - `Ben: begin at East` begins a read-only transaction on the replica East, which has only the initial values until
 *   `East: apply Ann` gives it Ann's commits and those that they depend on.
 *
 * While a client waits for a lock, its later lines wait, too. A schedule has at most 1,000 lines of 200 characters.
 *
 * @example
 * runSchedule(
 *   `start: x = 10
 *    Ann: read x
 *    Ben: read x
 *    Ann: write x = x + 1
 *    Ben: write x = x + 2
 *    Ann: commit
 *    Ben: commit`,
 *   { level: "snapshot isolation" },
 * ).steps;
 */
export function runSchedule(schedule: string, options: { readonly level: LevelName | Rules }): ScheduleRun {
  if (typeof options !== "object" || options === null)
    throw new Mistake('runSchedule needs a level: write runSchedule(schedule, { level: "read committed" }).');
  checkedOptions("runSchedule", options, ["level"]);
  const lines = readSchedule(schedule);
  const run = new Runner(new Database(rulesOf(options.level, "runSchedule")));
  for (const line of lines) run.submit(line);
  const final = run.database.contents();
  return {
    steps: {
      columns: ["Who", "Step", "Result"],
      rows: [...run.rows, ["end", "", describe(Object.keys(final), Object.values(final))]],
    },
    versions: { figure: { "stored versions": versionsView(run.database.versions) } },
    history: historyOfTransactions(run.database.transactions),
    final,
    aborted: run.aborted,
    waited: [...run.waited],
  };
}

class Runner {
  readonly database: Database;
  readonly rows: (readonly [string, string, string])[] = [];
  readonly aborted: string[] = [];
  readonly waited = new Set<string>();
  private readonly clients = new Map<string, Client>();
  /** The clients with lines that are due, the longest waiting first. */
  private readonly busy = new Set<Client>();

  constructor(database: Database) {
    this.database = database;
  }

  /** Runs a line unless its client waits, and then every line that no longer has to wait. */
  submit(line: Line): void {
    const client = this.clients.get(line.actor) ?? {
      queue: [],
      transactions: [],
      known: null,
      isWaiting: false,
    };
    this.clients.set(line.actor, client);
    client.queue.push(line);
    this.busy.add(client);
    while ([...this.busy].some((one) => this.advance(one)));
  }

  /** Tries the next line of a client, and returns whether it is done. */
  private advance(client: Client): boolean {
    const line = client.queue[0]!;
    const wasWaiting = client.isWaiting;
    const result = this.perform(client, line);
    if (line.actor !== start && !(wasWaiting && client.isWaiting))
      this.rows.push([line.actor, line.text, result]);
    if (client.isWaiting) return false;
    client.queue.shift();
    if (client.queue.length === 0) this.busy.delete(client);
    return true;
  }

  private perform(client: Client, line: Line): string {
    const { step } = line;
    if (step.kind === "apply") return this.apply(line.actor, step.client);
    const known = client.known ?? this.begin(client, line);
    const transaction = client.transactions.at(-1)!;
    if (step.kind === "begin") return "done";
    if (step.kind === "commit" || step.kind === "abort") client.known = null;
    if (transaction.status === "aborted") return "skipped: the transaction was aborted";
    if (!("value" in step)) return this.execute(client, step, known);
    const { kind, key, value, condition } = step;
    const total = (sum: Sum) => evaluate(sum, known, line);
    if (condition && !comparisons[condition.is](total(condition.left) - total(condition.right)))
      return "skipped: the condition is false";
    return this.execute(client, { kind, key, value: total(value) }, known);
  }

  private begin(client: Client, { actor, step }: Line): Map<string, Stored> {
    const replica = step.kind === "begin" ? step.replica : null;
    if (replica !== null) this.apply(replica, start);
    const id = client.transactions.length === 0 ? actor : `${actor} ${client.transactions.length + 1}`;
    client.transactions.push(this.database.begin(id, actor, replica));
    return (client.known = new Map());
  }

  private execute(client: Client, statement: Statement, known: Map<string, Stored>): string {
    const transaction = client.transactions.at(-1)!;
    const answer = this.database.execute(transaction, statement);
    client.isWaiting = answer.kind === "waits";
    if (answer.kind === "waits") {
      this.waited.add(transaction.id);
      return `waits: ${answer.key} is locked by ${answer.holders.map(({ id }) => id).join(" and ")}`;
    }
    if (answer.kind === "aborted") {
      this.aborted.push(transaction.id);
      return `aborted: ${answer.why}`;
    }
    if (statement.kind === "read") {
      statement.keys.forEach((key, i) => known.set(key, answer.values[i]!));
      return describe(statement.keys, answer.values);
    }
    if (!("value" in statement)) return transaction.status;
    known.set(statement.key, statement.value);
    return `${statement.kind === "write" ? "writes" : "appends"} ${statement.value}`;
  }

  private apply(replica: string, client: string): string {
    const applied = this.database.apply(replica, this.clients.get(client)?.transactions ?? []);
    const ids = applied.map(({ id }) => id).filter((id) => id !== start);
    return ids.length > 0 ? `applies ${ids.join(", ")}` : `skipped: ${client} has no new commit`;
  }
}

function evaluate(sum: Sum, known: ReadonlyMap<string, Stored>, line: Line): number {
  let total = 0;
  for (const [sign, term] of sum) {
    total += sign * (typeof term === "number" ? term : Number(known.get(term)));
    if (!Number.isSafeInteger(total))
      throw mistakeIn(line, "The sum is too large to be exact. Use smaller numbers.");
  }
  return total;
}

const describe = (keys: readonly string[], values: readonly Stored[]): string =>
  keys
    .map((key, i) => (values[i] === null ? `${key} is empty` : `${key} = ${written(values[i]!)}`))
    .join(", ");

const written = (value: number | readonly number[]): string =>
  typeof value === "number" ? String(value) : `[${value.join(", ")}]`;
