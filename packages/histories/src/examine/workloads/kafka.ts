/** Append-only logs. Offsets may have gaps, and a poll may be stale or return only some of the next messages. */
import { counted } from "@lightcone/base";
import { Mistake, type Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { areEqual } from "../../history/equality.ts";
import { brief } from "../../specifications/specification.ts";
import { keyName } from "../task.ts";
import { checkOf, gapOf, type WorkloadChecks } from "./check.ts";
import { problemOfOrigin } from "./convergence.ts";
import { type Entry, type Log, logsOf, showsOffsets } from "./kafka-requests.ts";
import { cite, type Cited, cited, isOk, named, type Request } from "./requests.ts";
import { enoughReads } from "./visibility.ts";

/** A log with the entries that its polls returned, and with all known entries in the order of their offsets. */
type Indexed = Log & { readonly polled: readonly Entry[]; readonly sorted: readonly Entry[] };

export function checkKafka(requests: readonly Request[]): WorkloadChecks {
  const logs = logsOf(requests).map((log): Indexed => {
    const polled = log.polls.flatMap(({ entries }) => entries);
    return {
      ...log,
      polled,
      sorted: [...log.acknowledged, ...polled].sort((a, b) => Number(a.offset - b.offset)),
    };
  });
  const find = (violations: (log: Indexed) => Iterable<Cited>) =>
    logs.flatMap((log) => [...violations(log)].map((text) => cited`In the log ${brief(log.key)}, ${text}.`));
  const unpolled = logs.some(({ polled }) => polled.length > 0)
    ? null
    : gapOf(polledMessage, "No poll returned a message.");
  const unordered = logs.some(({ sorted }) => sorted[0]?.offset !== sorted.at(-1)?.offset)
    ? unpolled
    : gapOf("two messages in one log", "No log got a second message.");
  const checks = [
    checkOf(
      "offsets",
      find(conflicts),
      "Each offset has one message, and each message one offset.",
      unordered,
    ),
    checkOf("integrity", find(inventions), "Polls return only messages that clients sent.", unpolled),
    checkOf(
      "order",
      [...find(pollJumps), ...find(sendJumps)],
      "Each client's offsets increase, and no poll skips a message.",
      unordered,
    ),
    checkDelivery(logs, named(requests, "poll").filter(isOk), [...find(losses), ...find(disappearances)]),
  ];
  const listings = named(requests, "list_committed_offsets");
  if (listings.length > 0 || showsOffsets(requests))
    checks.push(checkCommits(logs, listings.filter(isOk), find(earlyCommits)));
  return { checks };
}

const polledMessage = "a polled message";

/** Committed offsets may be stale, but a program that never shows one keeps them from being tested. */
function checkCommits(logs: readonly Indexed[], listings: readonly Request[], early: readonly Cited[]) {
  // An offset says something only if a client that starts there skips a message.
  const skipping = ({ sorted: [first] }: Indexed, offsets: Log["commits"]) =>
    offsets.filter(({ offset }) => first !== undefined && offset > first.offset).map(({ by }) => by);
  if (early.length > 0 || logs.some((log) => skipping(log, log.listings).length > 0))
    return checkOf(
      "commits",
      early,
      "No committed offset skips an uncommitted message. Stale ones are allowed.",
    );
  const commits = new Map(logs.map((log) => [log.key, skipping(log, log.commits).filter(isOk)]));
  const misses = listings.flatMap((listing) => {
    const missed = ((listing.argument ?? []) as readonly Value[])
      .flatMap((key) => commits.get(keyName(key)) ?? [])
      .find(({ node, ended }) => node === listing.node && ended < listing.invoked);
    return missed === undefined ? [] : cited`${listing} missed ${missed}`;
  });
  const none = "No listing showed a committed offset beyond the first message of a log";
  const violations =
    misses.length < enoughReads
      ? []
      : [
          cited`${none}, in ${counted(misses.length, "attempt")} at a node that had accepted one: ${misses.at(-1)!}.`,
        ];
  return checkOf("commits", violations, "", gapOf("a listed commit", `${none}.`));
}

function checkDelivery(logs: readonly Indexed[], polls: readonly Request[], lost: readonly Cited[]) {
  const unseen = logs.flatMap(neverPolled);
  if (lost.length > 0 || unseen.length === 0) {
    const hasSends = logs.some(({ acknowledged }) => acknowledged.length > 0);
    const gap = hasSends ? null : gapOf("a successful send request", "No message was acknowledged.");
    return checkOf("delivery", lost, "A poll returned each acknowledged message.", gap);
  }
  const first = unseen.reduce((a, b) => (a.by.ended < b.by.ended ? a : b)).by;
  if (logs.every(({ polled }) => polled.length === 0)) {
    const later = polls.filter(({ invoked }) => invoked > first.ended).length;
    const text = cited`No message came back in the ${counted(later, "poll")} after ${first}.`;
    return checkOf("delivery", later < enoughReads ? [] : [text], "", gapOf(polledMessage, text));
  }
  const rest = `The recorded polls did not reach ${counted(unseen.length, "message")}`;
  const gap = polls.some(({ isFinal }) => isFinal)
    ? null
    : { situation: "a final poll", fact: `${rest}. Let the test run to its end.` };
  return checkOf("delivery", [], `${rest}, but returned all earlier ones.`, gap);
}

const placed = ({ message, offset }: Entry) => `${brief(message)} at offset ${offset}`;

/** The first known entry at or after an offset. */
function firstFrom({ sorted }: Indexed, offset: bigint): Entry | undefined {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]!.offset < offset) low = middle + 1;
    else high = middle;
  }
  return sorted[low];
}

function conflicts(log: Indexed): Iterable<Cited> {
  const byMessage = new Map<string, Entry>();
  const found = new Map<bigint, Cited>();
  for (const entry of log.sorted) {
    const id = canonicalText(entry.message);
    if (!byMessage.has(id)) byMessage.set(id, entry);
    const other = [firstFrom(log, entry.offset)!, byMessage.get(id)!].find(
      ({ offset, message }) => offset !== entry.offset || !areEqual(message, entry.message),
    );
    if (other !== undefined && !found.has(entry.offset))
      found.set(entry.offset, cited`${other.by} has ${placed(other)}, but ${entry.by} has ${placed(entry)}`);
  }
  return found.values();
}

function* inventions({ sends, polled }: Indexed): Iterable<Cited> {
  const senders = new Map<string, Request>();
  for (const { message, by } of sends) {
    const id = canonicalText(message);
    if ((senders.get(id)?.type ?? "fail") !== "fail")
      throw new Mistake(`${cite(by)} repeats a message. The test must send each message to a log only once.`);
    senders.set(id, by);
  }
  for (const entry of polled) {
    const problem = problemOfOrigin(entry.by, senders.get(canonicalText(entry.message)));
    if (problem !== null) yield cited`${entry.by} returned ${placed(entry)}, ${problem}`;
  }
}

function* pollJumps(log: Indexed): Iterable<Cited> {
  for (const { by, from, entries } of log.polls)
    for (const [i, { offset }] of entries.entries()) {
      const next = i === 0 ? from : entries[i - 1]!.offset + 1n;
      if (next === null) continue;
      const due = firstFrom(log, next);
      if (due?.offset === offset) continue;
      const jump =
        i === 0
          ? `asked for offset ${next} and got ${offset} first`
          : `returned offset ${offset} after ${next - 1n}`;
      yield cited`${by} ${jump}${offset < next ? "" : cited`. It skipped ${placed(due!)}, known from ${due!.by}`}`;
      break;
    }
}

function* sendJumps({ acknowledged }: Indexed): Iterable<Cited> {
  const latest = new Map<string, Entry>();
  for (const entry of acknowledged) {
    const before = latest.get(entry.by.client);
    if (before !== undefined && entry.offset < before.offset)
      yield cited`${entry.by} got offset ${entry.offset}, after ${before.by} got ${before.offset}`;
    latest.set(entry.by.client, entry);
  }
}

function neverPolled({ acknowledged, polled }: Indexed): Entry[] {
  const seen = new Set(polled.map(({ message }) => canonicalText(message)));
  return acknowledged.filter(({ message }) => !seen.has(canonicalText(message)));
}

/** A message that no poll returned is lost if the polls have passed it, or if a final poll found nothing more. */
function* losses(log: Indexed): Iterable<Cited> {
  const start = log.polls.reduce((lowest, { from }) => Math.min(lowest, Number(from ?? -Infinity)), Infinity);
  const highest = log.sorted.findLast(({ by }) => by.f === "poll");
  const empty = log.polls.findLast(({ by, entries }) => by.isFinal && entries.length === 0);
  for (const { by, offset } of neverPolled(log).filter((entry) => entry.offset >= start)) {
    const lost = cited`${by} got offset ${offset}, but no poll returned its message`;
    if (highest !== undefined && highest.offset >= offset)
      yield cited`${lost}, although ${highest.by} reached offset ${highest.offset}`;
    else if (empty !== undefined && (empty.from ?? offset) <= offset)
      yield cited`${lost}, not even the final ${empty.by}`;
  }
}

/** A message that a poll once returned is lost too if the log ends before it in all final polls. */
function* disappearances({ polls, sorted }: Indexed): Iterable<Cited> {
  const last = sorted.findLast(({ by }) => by.f === "poll");
  if (last === undefined || sorted.some(({ by, offset }) => by.isFinal && offset >= last.offset)) return;
  const empty = polls.findLast(
    ({ by, from, entries }) => by.isFinal && entries.length === 0 && from !== null && from <= last.offset,
  );
  if (empty !== undefined)
    yield cited`${last.by} returned ${placed(last)}, but the final ${empty.by} no longer found it`;
}

/** A committed offset may be stale, but a client that starts there must miss no message that is still unprocessed. */
function* earlyCommits(log: Indexed): Iterable<Cited> {
  let next = 0;
  let unprocessed = 0n;
  for (const { by, offset } of log.listings.toSorted((a, b) => a.by.ended - b.by.ended)) {
    for (; next < log.commits.length && log.commits[next]!.by.invoked < by.ended; next++)
      if (log.commits[next]!.offset >= unprocessed) unprocessed = log.commits[next]!.offset + 1n;
    const due = firstFrom(log, unprocessed);
    if (due !== undefined && due.offset < offset)
      yield cited`${by} returned ${offset}, although no client had committed ${placed(due)}`;
  }
}
