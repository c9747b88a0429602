/**
 * The names of moves. NEVER CHANGE OR REMOVE AN ENTRY: authors' solutions and readers' saved plays contain these texts, and
 * are matched letter by letter. Readers see the labels of the catalog instead, which anyone may reword.
 */
import type { MessageArguments, sceneMessages } from "@lightcone/base";

export const notation = {
  crashNode: "Crash {node}",
  restartNode: "Restart {node}",
  isolateNode: "Cut {node} off",
  reconnectNode: "Reconnect {node}",
  askNode: "Ask {node}: {operation}",
  cutLinkBetween: "Cut the link between {from} and {to}",
  repairLinkBetween: "Repair the link between {from} and {to}",
  loseMessage: "Lose {message}",
  delayMessage: "Delay {message}",
  numbered: "{name} (number {number})",
  keepRunning: "Keep running",
  next: "Next",
  back: "Back",

  // The opponent's forms of a move that crashes a service
  losingCall: "{move}, losing {call}",
  losingAllCalls: "{move}, losing all calls in flight",

  // The short forms that `withoutNodes` makes of the names of links
  cutLink: "Cut the link",
  repairLink: "Repair the link",

  // The parts of a message's name
  messageBetween: "{message} from {from} to {to}",
  quoted: "“{text}”",
  anAnswer: "an answer",
  resultNothing: "nothing",
} as const;

export type NotationKey = keyof typeof notation;

type Filler<Templates, Keys extends keyof Templates = keyof Templates> = <Key extends Keys>(
  key: Key,
  ...values: MessageArguments<Templates[Key]>
) => string;

/** All that the names of messages may use. `notate` gives their notation, and a scene's `t` gives their labels. */
export type Naming = Filler<
  typeof sceneMessages.english,
  NotationKey & ("messageBetween" | "quoted" | "anAnswer" | "resultNothing")
>;

export const notate: Filler<typeof notation> & Naming = (key: NotationKey, ...[values]: readonly unknown[]) =>
  notation[key].replaceAll(/\{(\w+)\}/g, (_, name: string) => String(Object(values)[name]));
