import { fails, judge, overInputs } from "lightcone/checkers/judge";

const _sagas = ["Ann", "Ben", "Cem"];
const _messages = _sagas.flatMap((saga) => [`Book ${saga}`, `Cancel ${saga}`]);

/** Delivers the messages, and compares the service with what the sagas were promised. */
const _deliver = (rooms: number, messages: readonly string[], story = messages.join(", ")) => {
  let service: Service = { free: rooms, sagas: {} };
  const seen = new Set<string>();
  const owners = new Set<string>();
  for (const message of messages) {
    const [type, saga] = message.split(" ") as [string, string];
    service = (type === "Book" ? book : cancel)(service, saga);
    if (type === "Cancel") owners.delete(saga);
    else if (!seen.has(saga) && owners.size < rooms) owners.add(saga);
    seen.add(saga);
  }
  const { free, sagas: notes } = service;
  const booked = [...seen].filter((saga) => notes[saga] === "booked").sort();
  if (free === rooms - owners.size && booked.join() === [...owners].sort().join()) return true;
  return fails(
    `The service starts with ${rooms} free, and receives ${story}. Afterward, free is ${free}, and it has a booking for ${booked.join(" and ") || "nobody"}.`,
    { reason: free > rooms - owners.size ? "too many free" : "too few free" },
  );
};

judge({
  "a new saga gets a free room": () => _deliver(1, ["Book Ann"]),
  "only the first of two sagas gets the last room": () => _deliver(1, ["Book Ann", "Book Ben"]),
  "the room is free after Book and Cancel": () => _deliver(1, ["Book Ann", "Cancel Ann"]),
  "a Book that arrives twice takes exactly one room": () => _deliver(2, ["Book Ann", "Book Ann"]),
  "exactly one room is free after a repeated Cancel": () =>
    _deliver(1, ["Book Ann", "Cancel Ann", "Cancel Ann"]),
  "a Cancel followed by its Book leaves exactly one room free": () => _deliver(1, ["Cancel Ann", "Book Ann"]),
  "the room is free after Cancel, even if a saga that came too late asks again": () =>
    _deliver(1, ["Book Ann", "Book Ben", "Cancel Ann", "Book Ben"]),
  "the service is right after any four messages of three sagas": () => {
    let orders: string[][] = [[]];
    for (let length = 1; length <= 4; length++) {
      orders = orders.flatMap((order) => _messages.map((message) => [...order, message]));
      for (const order of orders)
        for (const rooms of [1, 2, 0]) {
          const result = _deliver(rooms, order);
          if (result !== true) return result;
        }
    }
    return true;
  },
  "the count is right if many sagas come and go between Ann's two messages": () => {
    for (const length of [3, 12, 120]) {
      const others = Array.from({ length }, (_, i) => [
        `Book s${length - i}`,
        `Cancel s${length - i}`,
      ]).flat();
      for (const first of ["Book Ann", "Cancel Ann"]) {
        const story = `${first}, then Book and Cancel for each of ${length} other sagas, then Book Ann`;
        const result = _deliver(2, [first, ...others, "Book Ann"], story);
        if (result !== true) return result;
      }
    }
    return true;
  },
  "a saga is remembered after more than a thousand others": () => {
    const others = Array.from({ length: 1_100 }, (_, i) => `Cancel s${i + 1}`);
    return _deliver(
      1,
      ["Cancel Ann", ...others, "Book Ann"],
      "Cancel Ann, then a Cancel from each of 1,100 other sagas, then Book Ann",
    );
  },
  "the service is right after many messages of sagas with similar ids": () =>
    overInputs(_deliver, (pick) => {
      const rooms = pick.integer(0, 20);
      const last = pick.integer(0, 30);
      const messages = pick.list(1, 100, () => {
        const saga = `${pick.oneOf(["s", "S", ""])}${pick.integer(0, last)}`;
        return `${pick.oneOf(["Book", "Cancel"])} ${saga}`;
      });
      return {
        args: [rooms, messages] as const,
        story: "Sagas have similar ids.",
        check: (verdict) => verdict,
      };
    }),
});
