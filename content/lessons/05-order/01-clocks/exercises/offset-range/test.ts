import { fails, judge, overInputs } from "lightcone/checkers/judge";

/** Exchanges with a known offset, known travel times, and a known time that the server works. */
const _exchanges = [0, 10].flatMap((work) =>
  [50, -300, 0, 7.5].flatMap((offset) =>
    [
      [20, 20],
      [100, 20],
      [0, 40],
      [40, 0],
      [3, 8],
      [0, 7],
      [7, 0],
      [0, 0],
      [0, 5_000],
    ].map(([out = 0, back = 0]) => {
      const t1 = 1_000 + out;
      const t2 = t1 + out + offset;
      const t4 = t1 + out + work + back;
      const { least, most } = offsetRange(t1, t2, t2 + work, t4);
      const text = `For the readings ${t1}, ${t2}, ${t2 + work} and ${t4}, your range is ${least} to ${most}.`;
      return { work, offset, out, back, least, most, text };
    }),
  ),
);

judge({
  "the range is not empty": () => _exchanges.find(({ least, most }) => !(least <= most))?.text ?? true,

  "the range contains the true offset": () => {
    const missed = _exchanges.find(({ least, most, offset }) => offset < least || offset > most);
    if (!missed) return true;
    const { text, offset, out, back } = missed;
    const isMirrored = _exchanges.every((it) => it.least <= -it.offset && -it.offset <= it.most);
    return fails(
      `${text} But the true offset was ${offset}: the request took ${out} ms, and the response ${back} ms.`,
      {
        reason: isMirrored ? "sign" : "narrow",
      },
    );
  },

  "the range is no wider than necessary": () => {
    const wide = _exchanges.find(({ least, most, out, back }) => most - least > out + back + 1e-9);
    if (!wide) return true;
    return fails(`${wide.text} At one or both of its ends, a message would arrive before it was sent.`, {
      reason: wide.work > 0 ? "work" : "wide",
    });
  },
  "the range is right for any clocks and travel times": () =>
    overInputs(offsetRange, (pick) => {
      const anyMs = (most: number) => pick.integer(0, most) + pick.oneOf([0, 0.25, 0.5]);
      const t1 = anyMs(2e12);
      const offset = pick.oneOf([1, -1]) * anyMs(2e12);
      const out = anyMs(1e7);
      const work = anyMs(1e7);
      const back = anyMs(1e7);
      const t2 = t1 + out + offset;
      return {
        args: [t1, t2, t2 + work, t1 + out + work + back],
        check({ least, most }) {
          const spareMs = [offset - back - least, most - (offset + out)];
          if (!spareMs.every((ms) => ms > -0.01))
            return fails("These readings also allow an offset outside your range.", { reason: "narrow" });
          return (
            spareMs.every((ms) => ms < 0.01) ||
            fails("At one or both of its ends, a message would arrive before it was sent.", {
              reason: "wide",
            })
          );
        },
      };
    }),
});
