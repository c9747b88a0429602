/** What the runs of async services show besides their verdicts: the facts behind their properties, and their errors. */
import { counted, listed, nearest } from "@lightcone/base";
import { joined, type Named } from "./named.ts";

/** How often one kind of error or status occurred, and the words for one of the cases. */
export type Incident = { readonly count: number; readonly words: string };

export type ServiceCoverage = {
  /** The facts that properties read, and those that nodes reported. */
  readonly read: readonly string[];
  readonly reported: readonly string[];
  /** The facts that properties read and crashes erased. */
  readonly erased: readonly string[];
  /** The reported facts, if the properties judged only the nodes, but no run read more of a node than its id. */
  readonly ignored?: readonly string[];
  /** The errors that handlers threw or logged, and the answers with a status of 400 or more. Each has at most 200 kinds. */
  readonly errors: Named<Incident>;
  readonly statuses: Named<Incident>;
};

const empty: ServiceCoverage = { read: [], reported: [], erased: [], errors: {}, statuses: {} };
const most = { kept: 200, told: 8 };

/** The result does not depend on the order in which runs are merged. */
export const mergeServiceCoverage = (a = empty, b = empty): ServiceCoverage => ({
  read: union(a.read, b.read),
  reported: union(a.reported, b.reported),
  erased: union(a.erased, b.erased),
  ...((a.ignored || b.ignored) &&
    ![a, b].some(hasJudged) && { ignored: union(a.ignored ?? [], b.ignored ?? []) }),
  errors: mergeIncidents(a.errors, b.errors),
  statuses: mergeIncidents(a.statuses, b.statuses),
});

const hasJudged = ({ reported, ignored }: ServiceCoverage): boolean => reported.length > 0 && !ignored;

const union = (a: readonly string[], b: readonly string[]): string[] => [...new Set([...a, ...b])].sort();

function mergeIncidents(a: Named<Incident>, b: Named<Incident>): Named<Incident> {
  const all = joined(a, b, (one, other) => ({
    count: one.count + other.count,
    words: one.words < other.words ? one.words : other.words,
  }));
  return Object.fromEntries(Object.entries(all).slice(0, most.kept));
}

/** Sentences about errors, statuses, and the facts that properties could not rely on. */
export function describeServices(coverage = empty): string[] {
  const { errors, statuses, erased, read, reported } = coverage;
  const unreported = unreportedIn(coverage);
  const lasting = "To keep a fact, write report(facts, { lasting: true }).";
  return [
    ...describeIncidents("Errors", errors),
    ...describeIncidents("Error statuses", statuses),
    ...(read.length === 0 && reported.length > 0
      ? [`No property read ${quoted(reported)} during a run.`]
      : []),
    ...(unreported.length > 0 ? [`Properties read ${quoted(unreported)}, which no node reported.`] : []),
    ...(erased.length > 0 ? [`Properties read ${quoted(erased)}, which a crash erased. ${lasting}`] : []),
  ];
}

/** The rarest come first, because faults cause the frequent ones. */
function describeIncidents(title: string, incidents: Named<Incident>): string[] {
  const all = Object.values(incidents)
    .sort((a, b) => a.count - b.count)
    .map(({ count, words }) => `${words} (${count === 1 ? "once" : counted(count, "time")})`);
  const others = all.length > most.told ? "; and others" : "";
  return all.length > 0 ? [`${title}: ${all.slice(0, most.told).join("; ")}${others}.`] : [];
}

/**
 * A service may report a fact only if something goes wrong. So an unreported fact leaves a gap only if it looks misspelled,
 * or if nothing else was judged.
 */
export function factGapsIn(coverage = empty, { hasOtherJudges = false } = {}): string[] {
  const { read, reported, ignored } = coverage;
  if (ignored && read.length === 0 && !hasOtherJudges)
    return [
      'The properties looked at the state of no node. Check how they select nodes: write nodes.find(({ id }) => id === "…").state, without “?.”, so that a wrong id throws.',
    ];
  const unreported = unreportedIn(coverage);
  const unread = reported.filter((name) => !read.includes(name));
  const misspelled = unreported.flatMap((name) => {
    const meant = nearest(name, unread);
    return meant === null
      ? []
      : [`No node reported “${name}”. Did you mean “${meant}”? Otherwise report a first value at the start.`];
  });
  const isBlind = !hasOtherJudges && read.length > 0 && unreported.length === read.length;
  return isBlind && misspelled.length === 0
    ? [
        `No node reported ${quoted(read)}, so the properties saw nothing. Check that the code reaches its report, or report a first value at the start.`,
      ]
    : misspelled;
}

const unreportedIn = ({ read, reported }: ServiceCoverage): string[] =>
  read.filter((name) => !reported.includes(name));

const quoted = (names: readonly string[]): string =>
  listed([
    ...names.slice(0, most.told).map((name) => `“${name}”`),
    ...(names.length > most.told ? ["others"] : []),
  ]);
