import { listedIn } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { messageLabels } from "../words/message.ts";
import { readable } from "../words/visible.ts";
import { english, type Wording } from "../words/wording.ts";

/** The label of a message, followed by shorter ones in case there is no room, and the messages that it names. */
export type LabelText = {
  readonly texts: readonly string[];
  /** Their places in the given list. */
  readonly messages: readonly number[];
};

/**
 * The labels of these messages. Messages that travel together have the same line, so the first one has a label for all of them, and
 * the others have none.
 */
export function labelTexts(
  { envelopes, messages, appearance }: Execution,
  drawn: readonly number[],
  t = english,
): readonly LabelText[] {
  const labels = tellingLabels(
    drawn.map((index) => {
      const { message } = envelopes[index]!;
      const worded = appearance?.labels?.[message];
      return worded == null ? messageLabels(messages[message] ?? null) : wordedLabels(worded);
    }),
  );
  const together = new Map<string, number[]>();
  const groups = drawn.map((index, place) => {
    const { from, to, sentAt, arrivesAt, fate } = envelopes[index]!;
    const key = `${from} ${to} ${sentAt} ${arrivesAt} ${fate} ${labels[place]!.at(-1)}`;
    const group = together.get(key) ?? [];
    together.set(key, group);
    group.push(place);
    return group;
  });
  return labels.map((texts, place) => {
    const group = groups[place]!;
    if (group.length === 1) return { texts, messages: group };
    if (group[0] !== place) return { texts: [], messages: [] };
    return {
      texts: sharedLabels(
        group.map((other) => labels[other]!),
        t,
      ),
      messages: group,
    };
  });
}

/** An author's label, and as its short form the words before the first number or parenthesis. */
function wordedLabels(label: string): readonly string[] {
  const name = label.split(/\(| \d/, 1)[0]!.trim() || label;
  return [...new Set([readable(label, 40), readable(name, 24)])];
}

/** The labels for several messages of one type: `ACK(1001, …) to ACK(3001, …)`, `3 × ACK`. */
function sharedLabels(labels: readonly (readonly string[])[], t: Wording): readonly string[] {
  const first = labels[0]!;
  const last = labels.at(-1)!;
  const count = `${labels.length} × `;
  if (new Set(labels.map(([text]) => text)).size === 1) return first.map((text) => count + text);
  const [from, to] = [first, last].map((texts) => texts.at(-2) ?? texts[0]!);
  if (from === to) return [count + from!, count + first.at(-1)!];
  return [
    labels.length === 2 ? listedIn(t.mark().lang, [from!, to!]) : t("range", { from: from!, to: to! }),
    count + first.at(-1)!,
  ];
}

/** Leaves out shortened labels that are the same for all messages of a type: the name of the type says as much. */
function tellingLabels(labels: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const keyOf = (texts: readonly string[], place: number) => `${texts.length - place} ${texts.at(-1)}`;
  const different = new Map<string, Set<string>>();
  for (const texts of labels)
    texts.forEach((text, place) => {
      const key = keyOf(texts, place);
      different.set(key, (different.get(key) ?? new Set()).add(text));
    });
  return labels.map((texts) =>
    texts.filter(
      (_, place) => place === 0 || place === texts.length - 1 || different.get(keyOf(texts, place))!.size > 1,
    ),
  );
}
