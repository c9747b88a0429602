import { languageMarkOf } from "@lightcone/base";
import type { Offer, Thing } from "@lightcone/diagrams/game";
import { type Moment, type Size, type Staging, type Target, targetWords } from "@lightcone/diagrams/scene";
import {
  type FocusEvent,
  type KeyboardEvent,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
} from "react";
import { MenuList } from "../../ui/menu.tsx";
import type { EarlyUse } from "./use-early-use.ts";

export type TargetsProps = {
  readonly staging: Staging;
  readonly moment: Moment;
  readonly targets: readonly Target[];
  readonly size: Size;
  readonly isMoving: boolean;
  /** A click into the served picture, which this one carries out. */
  readonly early: EarlyUse["point"];
  /** The scene holds still while a menu is open. */
  readonly onMenu: (isOpen: boolean) => void;
  readonly menuOf: (thing: Thing) => readonly Offer[];
  readonly onChoose: (thing: Thing, name: string) => void;
};

const keyOf = (thing: Thing) => Object.values(thing).join(" ");

/** The least size of a target, and how far beside a message a finger may land. */
const LEAST = 28;
const REACH = 12;
const MENU = { width: 220, item: 44 };

/** Buttons over the nodes, links and messages of a drawing, and the menu of one of them. Arrow keys move between them. */
export function Targets({
  staging,
  moment,
  targets,
  size,
  isMoving,
  early,
  onMenu,
  menuOf,
  onChoose,
}: TargetsProps) {
  const root = useRef<HTMLDivElement>(null);
  const id = useId();
  const [open, setOpen] = useState<Target | null>(null);
  const [stop, setStop] = useState("");
  const show = (target: Target | null) => {
    setOpen(target);
    onMenu(target !== null);
  };
  const hasMenu = ({ thing }: Target) => menuOf(thing).length > 0;
  // Buttons that move in every frame would be costly, and hard to hit. A moving message is found by `targetAt`.
  const listed = isMoving ? targets.filter(({ thing }) => thing.kind !== "message") : targets.filter(hasMenu);
  const stopKey = listed.some(({ thing }) => keyOf(thing) === stop)
    ? stop
    : listed[0] && keyOf(listed[0].thing);

  function targetAt({ x, y }: { readonly x: number; readonly y: number }, among: readonly Target[]) {
    const { left, top, width } = root.current!.getBoundingClientRect();
    const scale = size.width / width;
    const away = ({ box }: Target) =>
      Math.max(
        Math.abs((x - left) * scale - box.x - box.width / 2) - box.width / 2,
        Math.abs((y - top) * scale - box.y - box.height / 2) - box.height / 2,
      );
    return among.findLast(
      (target) => away(target) <= (target.thing.kind === "message" ? REACH : 0) && hasMenu(target),
    );
  }
  const openEarly = useEffectEvent(() => {
    const target = early && targetAt(early, targets);
    if (target) show(target);
  });
  useEffect(() => openEarly(), [early]);
  const release = useEffectEvent(() => onMenu(false));
  useEffect(() => () => release(), []);

  // The message is chosen when the pointer goes down, because it has moved on by the time of the click.
  const caught = useRef<Target | undefined>(undefined);
  const onPointerDown = ({ clientX, clientY, target }: PointerEvent) => {
    const isInMenu = (target as Element).closest("[role=menu]") !== null;
    const messages = targets.filter(({ thing }) => thing.kind === "message");
    caught.current = isMoving && !isInMenu ? targetAt({ x: clientX, y: clientY }, messages) : undefined;
  };
  const buttonFor = (key: string | undefined) =>
    root.current!.querySelector<HTMLElement>(`[data-thing="${key}"]`);
  const close = () => {
    // A message may be gone after the choice, so the focus goes to the node that sent it.
    const { thing } = open!;
    const sender =
      thing.kind === "message" ? `node ${staging.execution.envelopes[thing.envelope]!.from}` : keyOf(thing);
    (buttonFor(sender) ?? root.current!.querySelector("button"))?.focus({ preventScroll: true });
    show(null);
  };
  const onKeyDown = (press: KeyboardEvent) => {
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[press.key];
    if (press.key === "Escape" && open !== null) close();
    else if (by === undefined || open !== null) return;
    else
      buttonFor(
        keyOf(
          listed.at((listed.findIndex(({ thing }) => keyOf(thing) === stopKey) + by) % listed.length)!.thing,
        ),
      )?.focus();
    press.preventDefault();
    press.stopPropagation();
  };
  const onBlur = ({ currentTarget, relatedTarget }: FocusEvent) => {
    if (open !== null && !currentTarget.contains(relatedTarget)) show(null);
  };
  const { t } = staging;
  const labelOf = (text: string) => ({ "aria-label": text, lang: languageMarkOf(t, text).lang });
  const touches = open === null ? [] : menuOf(open.thing);
  return (
    <div
      ref={root}
      className="lc-scene-targets"
      role="toolbar"
      {...labelOf(t("targets"))}
      onPointerDown={onPointerDown}
      onClick={() => {
        if (caught.current !== undefined) show(caught.current);
        caught.current = undefined;
      }}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      {listed.map((target) => {
        const { thing, box } = target;
        const key = keyOf(thing);
        const isOpen = open !== null && keyOf(open.thing) === key;
        const width = Math.max(LEAST, box.width);
        const height = Math.max(LEAST, box.height);
        return (
          <button
            key={key}
            type="button"
            data-thing={key}
            data-kind={thing.kind}
            tabIndex={key === stopKey ? 0 : -1}
            {...labelOf(targetWords(staging, moment, thing))}
            aria-haspopup="menu"
            aria-expanded={isOpen}
            style={{
              left: box.x - (width - box.width) / 2,
              top: box.y - (height - box.height) / 2,
              width,
              height,
            }}
            onFocus={() => setStop(key)}
            onClick={() => show(isOpen || !hasMenu(target) ? null : target)}
          />
        );
      })}
      {open !== null && touches.length > 0 && (
        <div
          key={keyOf(open.thing)}
          className="lc-menu lc-scene-menu"
          lang={languageMarkOf(t, targetWords(staging, moment, open.thing)).lang}
          style={placeBeside(open, touches.length, size)}
        >
          <MenuList
            id={id}
            label={targetWords(staging, moment, open.thing)}
            start={0}
            close={close}
            items={touches.map(({ label, name, reason }) => ({
              label,
              mark: languageMarkOf(t, label),
              note: reason,
              noteMark: languageMarkOf(t, reason ?? ""),
              isDisabled: reason !== null,
              onChoose: () => onChoose(open.thing, name),
            }))}
          />
        </div>
      )}
    </div>
  );
}

/** Below the target if the menu fits there, and otherwise above it. */
function placeBeside({ box }: Target, items: number, { width, height }: Size) {
  const left = Math.max(4, Math.min(width - MENU.width - 4, box.x + box.width / 2 - MENU.width / 2));
  const below = box.y + box.height + 4;
  const fitsBelow = below + items * MENU.item <= height + 48 || box.y < items * MENU.item - 48;
  return { left, width: MENU.width, ...(fitsBelow ? { top: below } : { bottom: height - box.y + 4 }) };
}
