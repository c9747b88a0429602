import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { exact, nakamoto } from "lightcone/protocols/bitcoin";

const _answers = [0.05, 0.1, 0.17, 0.2, 0.26, 0.3, 0.38, 0.45, 0.125, 0.01, 0.0001].map((share) => ({
  share,
  blocks: Math.min(enough(share), 2000),
}));
const _tooFew = _answers.filter(({ share, blocks }) => exact(share, blocks) >= 0.001);
const _tooMany = _answers.filter(({ share, blocks }) => blocks > 0 && exact(share, blocks - 1) < 0.001);

/** Why the answers are too low. */
const _reason = () => {
  if (new Set(_answers.map(({ blocks }) => blocks)).size === 1) return "always the same";
  const most = Math.max(..._answers.map(({ blocks }) => blocks));
  if (_tooFew.every(({ blocks }) => blocks === most)) return "only the longest wait";
  if (_answers.every(({ share, blocks }) => nakamoto(share, blocks) < 0.001)) return "as in the paper";
  return _answers.every(({ share, blocks }) => exact(share, blocks + 1) < 0.001) ? "one short" : "too few";
};
const _told = ({ share, blocks }: { share: number; blocks: number }) =>
  `Against ${Number((100 * share).toFixed(2))} % of the hash power, Bob waits for ${blocks === 1 ? "one block" : `${blocks} blocks`}`;

judge({
  "less than one theft in a thousand succeeds": () => {
    const [first] = _tooFew;
    if (!first) return true;
    const thefts = (1000 * exact(first.share, first.blocks)).toFixed(1);
    return fails(`${_told(first)}, but ${thefts} thefts in a thousand succeed.`, { reason: _reason() });
  },
  "Bob waits for no more blocks than necessary": () => {
    const [first] = _tooMany;
    return !first || fails(`${_told(first)}, but one fewer would be enough.`, { reason: "too many" });
  },
  "the number is right for any share": () =>
    overInputs(
      enough,
      (pick) => {
        const share = pick.oneOf([pick.integer(1, 4_500), 4_500 - pick.integer(0, 4_499)]) / 10_000;
        return {
          args: [share],
          check(result) {
            const blocks = Math.min(result, 2000);
            if (exact(share, blocks) >= 0.001) return "At least one theft in a thousand succeeds.";
            return exact(share, blocks - 1) >= 0.001 || "One block fewer would be enough.";
          },
        };
      },
      { count: 60 },
    ),
});
