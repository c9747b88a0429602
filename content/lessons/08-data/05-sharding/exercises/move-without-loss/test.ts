import { explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { asynchronous, delay, simulate, systemModel } from "lightcone/simulation";

const _rules = { onBooking, handover };
const _protocol = shardMove(_rules, { Ann: 15, Ben: 70 });
const _lateHandover = {
  ...slowCopy,
  faults: [...slowCopy.faults, delay("Old", "New", { nth: 2, forMs: 60 })],
};

/** The run up to this time, and the clients that have no seat yet. */
const _until = (timeMs: number, protocol = _protocol) => {
  const run = simulate(protocol, { ..._lateHandover, until: { timeMs } });
  const { nodes } = run.worldAt(run.metrics.events - 1);
  return {
    run,
    waiting: nodes.filter(({ state }) => state?.phase === null && state.seat === null).map(({ id }) => id),
  };
};

judge({
  "in three examples, Handover carries the names that the copy lacks, and no others": () => {
    const seats = ["Zoe", "Max", "Ida", "Tom"];
    for (const copied of [2, 1, 4]) {
      const sent = handover([...seats], copied);
      if (sent.join() === seats.slice(copied).join()) continue;
      const said = `The list is ${seats.join(", ")}, and the copy had the first ${copied}. You send ${sent.join(", ") || "nothing"}.`;
      return fails(said, { reason: sent.includes(seats[copied - 1]!) ? "repeats" : "misses" });
    }
    return true;
  },
  "Old sells no seat after it has sent Handover": () =>
    onBooking("gone") !== "book" ||
    fails("Your rule lets Old book a seat after it has sent Handover, so New never hears of that booking.", {
      shows: _until(400).run,
    }),
  "every client gets a seat": () => {
    // A run with a violation would be shrunk to that, and no longer show who is left waiting.
    const { run, waiting } = _until(400, { ..._protocol, always: {} });
    return (
      waiting.length === 0 ||
      fails(`The shard has moved to New, but there is still no seat for ${waiting.join(" or ")}.`, {
        reason: "stuck",
        shows: run,
      })
    );
  },
  "no booking is lost and no seat is sold twice, in every order of events": () =>
    explore(_protocol, { nodes: slowCopy.nodes, model: systemModel({ timing: asynchronous() }) }),
  "a booking does not wait for the copy": () => {
    const { run, waiting } = _until(55);
    return (
      !waiting.includes("Ann") ||
      fails("Ann gets no seat while the copy is on its way, but bookings must not wait for it.", {
        shows: run,
      })
    );
  },

  "every phase has an action": () => {
    const phase = (["copying", "gone", "waiting", "serving"] as const).find(
      (each) => !["book", "redirect", "hold"].includes(onBooking(each)),
    );
    return !phase || `In the phase ${phase}, \`onBooking\` returns ${JSON.stringify(onBooking(phase))}.`;
  },

  "Handover is right for lists of any length, even if a name occurs twice": () =>
    overInputs(handover, (pick) => {
      // A guest may book a second seat.
      const guest = (number: number) => `Guest ${pick.oneOf([number, number, 1])}`;
      const copy = pick.list(0, 300, (i) => guest(i + 1));
      const later = pick.list(0, 300, (i) => guest(copy.length + i + 1));
      return { args: [[...copy, ...later], copy.length], expected: later };
    }),
});
