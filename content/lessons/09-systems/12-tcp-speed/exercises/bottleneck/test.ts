import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { megabitsOver, type Path } from "lightcone/protocols/tcp";

const _check = (path: Path) => {
  const [told, real] = [rateOf(path), megabitsOver(path)];
  return (
    Math.abs(told - real) <= 0.2 * real ||
    fails(
      `The line carries ${path.line} Mbit/s and loses ${100 * path.loss} % of the segments, the window is ${path.window} bytes, and a round trip takes ${path.roundTripMs} ms. You predict ${inTenths(told)} Mbit/s, but the connection reaches ${inTenths(real)}.`,
      {
        reason: Number.isNaN(Number(told)) ? "no number" : told < real ? "too little" : "too much",
      },
    )
  );
};

judge({
  "a slow line": () => _check({ line: 2, window: 60_000, roundTripMs: 40, loss: 0 }),
  "a small window": () => _check({ line: 50, window: 8_000, roundTripMs: 100, loss: 0.0005 }),
  "a fast line that loses one segment in a hundred": () =>
    _check({ line: 50, window: 60_000, roundTripMs: 40, loss: 0.01 }),
  "a slow line that also loses some segments": () =>
    _check({ line: 1, window: 60_000, roundTripMs: 40, loss: 0.005 }),
  "a window of 1.25 million bytes, as in newer versions of TCP": () => {
    const told = rateOf({ line: 1000, window: 1_250_000, roundTripMs: 100, loss: 0 });
    return (
      Math.abs(told - 100) <= 20 ||
      `You predict ${inTenths(told)} Mbit/s. But the sender can send ten such windows per second.`
    );
  },
  "the tightest limit decides on any path": () =>
    overInputs(rateOf, (pick) => {
      // The path is built from its rate: one limit allows exactly this rate, and the others allow far more.
      const rate = pick.integer(1, 25_000);
      const roundTripMs = pick.integer(Math.ceil(100 / rate), 300);
      const segments = (rate * roundTripMs) / 8;
      const tightest = pick.oneOf(["line", "window", "loss"]);
      const slackOf = (limit: string) => (limit === tightest ? 1 : pick.integer(4, 100));
      const loss = Number((1.5 / (segments * slackOf("loss")) ** 2).toPrecision(2));
      const path = {
        line: rate * slackOf("line"),
        window: 1_000 * segments * slackOf("window"),
        roundTripMs,
        loss: tightest === "loss" ? loss : pick.oneOf([0, loss]),
      };
      // With losses, the protocol itself is up to 15 % away from this rate.
      const tolerance = tightest === "loss" ? 0.4 : 0.2;
      return {
        args: [path],
        check: (told) =>
          Math.abs(told - rate) <= tolerance * rate || `This path allows about ${rate} Mbit/s.`,
      };
    }),
});
