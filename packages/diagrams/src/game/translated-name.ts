/** Turns the notation of moves into the labels of a scene. It reads the name itself, because the run may no longer have its message. */
import { decodedPaths, once } from "@lightcone/base";
import { guest } from "@lightcone/simulation/parts";
import { notation, type NotationKey } from "./notation.ts";
import type { Staging } from "../scene/staging.ts";
import type { Turn } from "../scene/story/change.ts";
import { nodeName } from "../words/message.ts";
import { labelIn } from "../words/phrases.ts";
import { brief, readable } from "../words/visible.ts";
import { isTranslated, numbered } from "../words/wording.ts";

/**
 * The author's buttons keep their names. So does any other text in English; in another language, it gives null.
 * @param turns those of the play. They have full names, so "Lose power" among them is an author's move and not a short form.
 */
export function translatedName(staging: Staging, name: string, turns: readonly Turn[] = []): string | null {
  if (staging.execution.appearance?.moves?.some((move) => move.name === name)) return name;
  const mayBeShort = !turns.some((turn) => turn.name === name);
  return moveLabel(staging, name, mayBeShort) ?? (isTranslated(staging.t) ? null : name);
}

function moveLabel(staging: Staging, name: string, mayBeShort: boolean): string | null {
  const { t } = staging;
  const read = (key: NotationKey) => valuesIn(staging, key, name);
  const crash = crashLabel(staging, name);
  if (crash !== null) return crash;
  for (const key of ["keepRunning", "cutLink", "repairLink"] as const) if (read(key)) return t(key);
  for (const key of ["crashNode", "restartNode", "isolateNode", "reconnectNode"] as const) {
    const values = read(key);
    if (values) return t(key, values);
  }
  for (const key of ["cutLinkBetween", "repairLinkBetween"] as const) {
    const values = read(key);
    if (values) return t(key, { nodes: [values.from, values.to] });
  }
  const asked = read("askNode");
  if (asked) return t("askNode", { node: asked.node, operation: operationLabel(staging, asked.operation) });
  const repeated = read("numbered");
  const first = repeated && moveLabel(staging, repeated.name, false);
  if (first) return numbered(first, Number(repeated.number), t);
  for (const key of ["loseMessage", "delayMessage"] as const) {
    const message = read(key)?.message;
    if (message !== undefined && (mayBeShort || valuesIn(staging, "messageBetween", message)))
      return t(key, { message: translatedMessage(staging, message) });
  }
  return null;
}

/** The label of a crash that loses calls; null for any other move. */
function crashLabel(staging: Staging, name: string): string | null {
  const all = valuesIn(staging, "losingAllCalls", name);
  const one = valuesIn(staging, "losingCall", name);
  const hasCall = one !== undefined && valuesIn(staging, "messageBetween", one.call) !== undefined;
  const crash = hasCall ? one.move : all?.move;
  if (crash === undefined) return null;
  // Only the opponent has the moves in `repair.moves`, so the scene does not list their names.
  const isButton = staging.execution.appearance?.moves?.some((move) => move.name === crash);
  const move = (isButton ? null : moveLabel(staging, crash, false)) ?? crash;
  return hasCall
    ? staging.t("losingCall", { move, message: translatedMessage(staging, one.call) })
    : staging.t("losingAllCalls", { move });
}

/** The quotation marks and the nodes of the name are optional. */
export function translatedMessage(staging: Staging, name: string): string {
  const between = valuesIn(staging, "messageBetween", name);
  if (between === undefined) return messageLabel(staging, name);
  const { message, from, to } = between;
  return staging.t("messageBetween", { message: messageLabel(staging, message), from, to });
}

function messageLabel(staging: Staging, name: string): string {
  const { execution, t } = staging;
  const text = name.replace(/^["“](.*)["”]$/s, "$1");
  // A name has only the beginning of a long label, which may end within an escape.
  const label = execution.appearance?.labels?.find((one) => one !== null && brief(one, 40) === text);
  if (label) return t("quoted", { text: readable(labelIn(execution, label, t), 40) });
  if (name === notation.anAnswer) return t("anAnswer");
  return t("quoted", { text: decodedPaths(operationLabel(staging, text)) });
}

const operationLabel = ({ t }: Staging, text: string) =>
  text === notation.resultNothing ? t("resultNothing") : text;

/** A name has only the values of its own template. */
type Values = Readonly<
  Record<"node" | "from" | "to" | "message" | "operation" | "name" | "number" | "move" | "call", string>
>;

/** The values of the placeholders, if a name fits a template. */
function valuesIn(staging: Staging, key: NotationKey, name: string): Values | undefined {
  const match = patternsOf(staging).get(key)!.exec(name);
  return match === null ? undefined : ({ ...match.groups } as Values);
}

const literally = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** Only the scene's own nodes fit, because both their names and the labels of messages may contain words such as "to". */
const patternsOf = once(({ execution, clients }: Staging) => {
  const names = execution.nodes.map((_, node) => nodeName(execution, node));
  const node = [...names, ...clients.map(({ name }) => name), guest].map(literally).join("|");
  const known: Partial<Record<string, string>> = {
    node,
    from: node,
    to: node,
    number: "\\d+",
    move: ".*?",
    call: "“.*",
  };
  const patternOf = (template: string) =>
    template
      .split(/\{(\w+)\}/)
      .map((piece, index) => (index % 2 === 0 ? literally(piece) : `(?<${piece}>${known[piece] ?? ".*"})`))
      .join("");
  return new Map(
    Object.entries(notation).map(([key, text]) => [key, new RegExp(`^${patternOf(text)}$`, "s")]),
  );
});
