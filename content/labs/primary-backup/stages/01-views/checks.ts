import { fails } from "lightcone/checkers/judge";
import { crash, type Run } from "lightcone/simulation";
import { clusterChecks, type Roles, rolesIn, settledMs } from "../../checks/cluster.ts";
import { cut } from "../../checks/scripts.ts";
import { type Answer, inWords, viewAt, wrongView } from "../../checks/views.ts";

export function checks(answer: Answer) {
  /** Ends the run at this time, and expects the servers that began in these roles. */
  const expecting = (untilMs: number, first: keyof Roles, second: keyof Roles | null) => ({
    untilMs,
    seeds: 3,
    wrong(run: Run) {
      const roles = rolesIn(answer, run);
      const view = viewAt(answer, run, untilMs);
      const primary = roles[first];
      const backup = second && roles[second];
      if (view.primary === primary && view.backup === backup) return null;
      return wrongView(run, view, `${primary} should be the primary and ${backup ?? "nobody"} the backup`);
    },
  });

  function vacancy(run: Run) {
    const view = viewAt(answer, run, settledMs);
    return view.primary && view.backup ? null : wrongView(run, view, "both roles should be filled");
  }

  function unrest(run: Run) {
    const early = viewAt(answer, run, settledMs);
    const late = viewAt(answer, run, 3_000);
    if (late.number !== early.number)
      return wrongView(run, late, `it had no reason to leave ${inWords(early)}`);
    const { sent } = run.metrics;
    return sent > 2_000
      ? fails(`The idle nodes send ${sent} messages in 3 seconds, but the limit is 2,000.`, {
          reason: "flood",
          advice: "Ping only on a timer, at least 25 ms apart.",
        })
      : null;
  }

  return clusterChecks(answer, {
    "first-view": {
      sentence: "there is a primary and a backup within a second",
      advice: {
        "wrong view":
          "Does each server keep pinging, and does the view service give vacant roles to the servers that it hears from?",
      },
      untilMs: settledMs,
      seeds: 3,
      wrong: vacancy,
    },
    "stable-view": {
      sentence: "the view stays the same if single pings are lost",
      advice: {
        "wrong view":
          "One lost ping doesn't mean that a server is dead. Wait for at least three, and keep the view until then.",
      },
      plan: ({ primary }, seed) => ({
        faults: [cut([primary], ["V"], 1_480 + 20 * (seed % 5), 1_500 + 20 * (seed % 5))],
      }),
      untilMs: 3_000,
      seeds: 20,
      wrong: unrest,
    },
    "backup-dies": {
      sentence: "the spare replaces a dead backup",
      advice: {
        "wrong view":
          "The first backup has crashed. Does the view service notice its silence, and replace it with the spare?",
      },
      plan: ({ backup }) => ({ faults: [crash(backup, { atMs: 1_100 })] }),
      ...expecting(2_100, "primary", "spare"),
    },
    "primary-dies": {
      sentence: "the backup replaces a dead primary",
      advice: {
        "wrong view":
          "The first primary has crashed. Does the view service promote the backup, and then fill the vacancy?",
      },
      plan: ({ primary }) => ({ faults: [crash(primary, { atMs: 1_100 })] }),
      ...expecting(2_100, "backup", "spare"),
    },
    "no-spare": {
      sentence: "a dead spare does not become the backup",
      advice: {
        "wrong view":
          "The spare and the backup have both crashed. Only a server that still pings may be the backup.",
      },
      plan: ({ backup, spare }) => ({
        faults: [crash(spare, { atMs: 1_100 }), crash(backup, { atMs: 2_000 })],
      }),
      ...expecting(3_000, "primary", null),
    },
    "spare-returns": {
      sentence: "a server that pings again fills a vacancy",
      advice: {
        "wrong view":
          "The backup has crashed, and the spare is reachable again. Does its ping fill the vacancy?",
      },
      plan: ({ backup, spare }) => ({
        faults: [cut([spare], ["V"], 1_100, 3_000), crash(backup, { atMs: 2_000 })],
      }),
      ...expecting(4_000, "primary", "spare"),
    },
    "no-successor": {
      sentence: "a spare does not replace a dead primary",
      plan: ({ primary, backup, spare }) => ({
        faults: [
          cut([spare], ["V"], 1_100, 3_000),
          crash(primary, { atMs: 2_000 }),
          crash(backup, { atMs: 2_000 }),
        ],
      }),
      untilMs: 4_000,
    },
  });
}
