import { judge } from "lightcone/checkers/judge";

const _claim = (words: string, right: string) => () => {
  const [claim, answer] = Object.entries(dropped).find(([text]) => text.includes(words)) ?? [
    words,
    "no answer",
  ];
  return answer === right || `"${claim}" You say that this drops "${answer}", which isn't right.`;
};

judge({
  "the node that tosses a coin": _claim("tosses a coin", "deterministic nodes"),
  "the bound on messages": _claim("longer than a second", "an asynchronous system"),
  "the node that fails to boot": _claim("fail to boot", "a crash at any moment"),
  "the two versions": _claim("two versions", "one common decision"),
  "the detector that makes mistakes": _claim("trusts a live node", "an asynchronous system"),
  "the messages that are sent again": _claim("send everything again", "nothing"),
});
