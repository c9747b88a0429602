import {
  defineDrill,
  type DrillRandom,
  field,
  labeledBox,
  lineBetween,
  listed,
  type Shape,
  sketch,
} from "lightcone/checkers/drill";

/** A node, and the last proposal that it has accepted. */
type Acceptor = { name: string; accepted?: { ballot: number; value: string } };

const values = ["w", "x", "y", "z"];

const namesOf = (acceptors: Acceptor[]) => listed(acceptors.map(({ name }) => name));
const highest = (quorum: Acceptor[]) =>
  quorum.flatMap(({ accepted }) => accepted ?? []).sort((a, b) => b.ballot - a.ballot)[0];

function groupsOf(acceptors: Acceptor[], size: number): Acceptor[][] {
  if (size === 0) return [[]];
  return acceptors.flatMap((first, place) =>
    groupsOf(acceptors.slice(place + 1), size - 1).map((rest) => [first, ...rest]),
  );
}

/** Plays one ballot for each wish by the rules of Paxos, so that the state could really occur. */
function play(random: DrillRandom, wishes: string[]) {
  const acceptors: Acceptor[] = [..."ABCDE"].map((name) => ({ name }));
  const majorities = groupsOf(acceptors, 3);
  let ballot = random.integer(1, 3);
  for (const wish of wishes) {
    // A new value gets in only through a majority that has accepted nothing.
    const unaware = majorities.find((majority) => !highest(majority));
    const value = highest(unaware ?? random.pick(majorities))?.value ?? wish;
    for (const acceptor of random.shuffle(acceptors).slice(0, random.integer(1, 2)))
      acceptor.accepted = { ballot, value };
    ballot += random.integer(1, 3);
  }
  return { acceptors, majorities, ballot, quorum: random.pick(majorities) };
}

type Situation = ReturnType<typeof play>;

const holdersOf = (acceptors: Acceptor[], value: string) =>
  acceptors.filter(({ accepted }) => accepted?.value === value);

/** The situations in which people most often propose the wrong value. */
const traps: Record<string, (situation: Situation) => boolean> = {
  "nobody reports a value": ({ quorum }) => !highest(quorum),
  "a reported value can no longer win": ({ quorum, majorities }) =>
    quorum.some(
      ({ accepted }) => accepted && majorities.every((each) => highest(each)?.value !== accepted.value),
    ),
  "an older value is reported more often": ({ quorum }) =>
    values.some((value) => value !== highest(quorum)?.value && holdersOf(quorum, value).length === 2),
  "the highest ballot goes unreported": ({ quorum, acceptors }) =>
    highest(quorum) !== undefined && highest(quorum)?.value !== highest(acceptors)?.value,
  "all reports differ": ({ quorum }) => new Set(quorum.map(({ accepted }) => accepted?.value)).size === 3,
};

function draw({ acceptors, quorum, ballot }: Situation, own: string) {
  const last = ({ accepted }: Acceptor) =>
    accepted ? `${accepted.value} in ballot ${accepted.ballot}` : "nothing";
  const shapes: Shape[] = [
    { kind: "text", x: 92, y: 12, text: "last accepted", size: 13, tone: "quiet" },
    { kind: "text", x: 192, y: 12, text: "promises", size: 13, tone: "quiet" },
    ...labeledBox(`proposer\nballot ${ballot}\nwants ${own}`, { x: 276, y: 122, width: 82, height: 84 }),
  ];
  acceptors.forEach((acceptor, tone) => {
    const y = 42 + 40 * tone;
    shapes.push(
      ...labeledBox(acceptor.name, { x: 17, y, tone, fill: "solid" }),
      ...labeledBox(last(acceptor), { x: 92, y, width: 112, tone }),
    );
    if (quorum.includes(acceptor))
      shapes.push(lineBetween({ x: 148, y }, { x: 232, y: 90 + 16 * tone }, { hasArrow: true }));
  });
  const description = acceptors.map((each) => `${each.name} has accepted ${last(each)}.`).join(" ");
  return sketch({ description, wide: { width: 320, height: 220, shapes } });
}

export default defineDrill((random) => {
  const [own, ...wishes] = random.shuffle(values) as [string, ...string[]];
  const isTrap = random.pick(Object.values(traps));
  let situation: Situation;
  do situation = play(random, wishes);
  while (!isTrap(situation));

  const { acceptors, majorities, quorum, ballot } = situation;
  const proposalAfter = (promised: Acceptor[]) => highest(promised)?.value ?? own;
  const majorityFor = (value: string) => majorities.find((majority) => proposalAfter(majority) === value);
  const possible = values.filter(majorityFor);
  function rule(promised: Acceptor[]): string {
    const report = highest(promised);
    return report
      ? `The highest ballot that ${namesOf(promised)} report is ${report.ballot}, so their promises lead to ${report.value}.`
      : `${namesOf(promised)} report nothing, so their promises leave the proposer free to use its own ${own}.`;
  }
  function prospect(value: string): string {
    const majority = majorityFor(value);
    if (majority) return rule(majority);
    if (value === own) return `Every majority reports some value, so the proposer can't use its own ${own}.`;
    if (holdersOf(acceptors, value).length === 0) return `No node would report ${value}.`;
    return `Every majority that reports ${value} also reports another value from a higher ballot.`;
  }
  return {
    question:
      `Five nodes run Paxos. The proposer of ballot ${ballot}, the highest so far, wants the value ${own}. It knows only ` +
      `the promises of ${namesOf(quorum)}. Which value does it propose?\n` +
      "And if the promises could come from any majority, including this one, which values might it propose?",
    picture: draw(situation, own),
    fields: {
      value: field.choice({
        label: `With promises from ${namesOf(quorum)}`,
        options: values,
        key: proposalAfter(quorum),
        explain(given) {
          if (given === own)
            return `A proposer may use its own value only if nobody reports one. ${rule(quorum)}`;
          const reporters = holdersOf(quorum, given);
          if (reporters.length === 0) return `None of these promises mentions ${given}. ${rule(quorum)}`;
          const often = reporters.length > 1 ? "Two nodes report" : `${namesOf(reporters)} reports`;
          return `${often} ${given}, but only the highest ballot counts. ${rule(quorum)}`;
        },
      }),
      possible: field.choices({
        label: "With promises from any majority",
        options: values,
        key: possible,
        explain: (given) =>
          prospect(values.find((value) => given.includes(value) !== possible.includes(value))!),
      }),
    },
    worked: [rule(quorum), ...values.filter((value) => value !== proposalAfter(quorum)).map(prospect)].join(
      "\n",
    ),
  };
});
