import { fails, judge } from "lightcone/checkers/judge";
import {
  drawLegs,
  freshAfter,
  outcomesOf,
  type ProfileName,
  profiles,
  quantileMs,
} from "lightcone/protocols/wars";

const _legs = (profile: ProfileName) => drawLegs(profiles[profile], 3, { trials: 30_000, seed: 1 });
const [_disks, _yammer] = [_legs("lnkd-disk"), _legs("ymmr")];

const _isFresh = (legs: typeof _disks, sizes: { r: number; w: number }) => {
  const share = freshAfter(outcomesOf(legs, sizes), 10);
  const reason = sizes.r + sizes.w < 3 ? "one of each" : "may miss";
  return (
    share >= 0.999 ||
    fails(
      `Only ${(100 * share).toFixed(2)} % of the reads that start 10 ms after a write return its value.`,
      { reason },
    )
  );
};
const _isWithin = (ms: number, limitMs: number) =>
  ms < limitMs || `One in 1,000 of these operations takes ${Math.round(ms)} ms or longer.`;

judge({
  "with spinning disks, 99.9 % of writes take less than 15 ms": () =>
    _isWithin(quantileMs(outcomesOf(_disks, disks).writes, 0.999), 15),
  "with spinning disks, 99.9 % of reads see a write that ended 10 ms ago": () => _isFresh(_disks, disks),
  "at Yammer, 99.9 % of reads take less than 20 ms": () =>
    _isWithin(quantileMs(outcomesOf(_yammer, yammer).reads, 0.999), 20),
  "at Yammer, 99.9 % of reads see a write that ended 10 ms ago": () => _isFresh(_yammer, yammer),
});
