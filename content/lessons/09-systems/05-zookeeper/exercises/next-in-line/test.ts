import { fails, judge, overInputs } from "lightcone/checkers/judge";

const _clients = 6;
const _shared = share(waitFor, _clients);

const _znode = (number: number) => `/lock/n-${String(number).padStart(10, "0")}`;

/** Three clients are left. Others that waited between them are gone. */
const _line = [3, 5, 9].map(_znode);

/** Why some clients never get the lock. */
const _whyNot = () => {
  const waits = _line.map((own) => ({ own, other: waitFor(_line, own) }));
  return waits.some(({ own, other }) => other !== null && other >= own) ? "waits for a later one" : "no lock";
};

const _watchedIn = (line: string[]) => line.map((own) => waitFor([...line], own));

judge({
  "all six clients get the lock": () =>
    _shared.hadTheLock === _clients ||
    fails(`Only ${_shared.hadTheLock} of ${_clients} clients got it.`, { reason: _whyNot() }),

  "in a run with six clients, no two hold the lock at the same time": () =>
    _shared.counter === _shared.hadTheLock ||
    fails(`${_shared.hadTheLock} clients added one to the counter, but the counter is ${_shared.counter}.`, {
      reason: _shared.counter === 1 ? "all at once" : "some at once",
    }),

  "each client waits for a znode that exists": () => {
    const gone = _line.map((own) => waitFor(_line, own)).find((other) => other && !_line.includes(other));
    return !gone || `The znodes are ${_line.join(", ")}, but a client waits for ${gone}.`;
  },

  "in a line of six without gaps, each release notifies at most one client": () =>
    _shared.woken < _clients ||
    `Six clients were notified ${_shared.woken} times, but five handovers need only five notifications.`,

  "the lock works for lines of any length, with or without gaps": () =>
    overInputs(_watchedIn, (pick) => {
      let number = pick.oneOf([0, pick.integer(0, 2_000_000_000)]) - 1;
      const line = pick.list(1, 150, () => _znode((number += pick.integer(1, 200))));
      return {
        args: [line],
        story: `The znodes are ${line.join(", ")}.`,
        check(watched) {
          if (watched[0] !== null) return `The first client waits for ${watched[0]}.`;
          const odd = watched.findIndex((other, i) => i > 0 && !line.slice(0, i).includes(other!));
          if (odd >= 0) return `For ${line[odd]}, you return ${watched[odd]}, which is not an earlier znode.`;
          const crowded = watched.find((other, i) => watched.indexOf(other) < i);
          return !crowded || `Several clients watch ${crowded}.`;
        },
      };
    }),
});
