import { languageMarkOf, playerMessages } from "@lightcone/base";
import type { Offer } from "@lightcone/games/rules";
import type { Thing } from "@lightcone/diagrams/game";
import { type Floor, type Moment, type Staging, type Target, targetWords } from "@lightcone/diagrams/scene";
import {
  type FocusEvent,
  type KeyboardEvent,
  memo,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
} from "react";
import { MenuList } from "../../ui/menu.tsx";
import { useMessages } from "../../ui/page/language.tsx";
import { visiblePartOf } from "./scrolling-rows.ts";
import type { EarlyUse } from "./use-early-use.ts";

export type TargetsProps = {
  readonly staging: Staging;
  readonly moment: Moment;
  readonly targets: readonly Target[];
  readonly floor: Floor;
  /** Whether the drawing is in a box whose rows scroll. */
  readonly scrolls: boolean;
  readonly isGame: boolean;
  readonly isMoving: boolean;
  /** A click into the served picture, which this one carries out. */
  readonly early: EarlyUse["point"];
  /** The scene holds still while a menu is open. */
  readonly onMenu: (isOpen: boolean) => void;
  readonly menuOf: (thing: Thing) => readonly Offer[];
  readonly onChoose: (thing: Thing, name: string) => void;
};

/** The target whose menu is open, and the part of the drawing that was in view then. */
type Opened = Target & { readonly visible: ReturnType<typeof visiblePartOf> };

const keyOf = (thing: Thing) =>
  thing.kind === "node" ? `node ${thing.node}` : Object.values(thing).join(" ");

/** The least size of a target, and how far beside a message a finger may land. */
const LEAST = 28;
const REACH = 12;
/** A menu may reach over the caption or the bar by `overhang`. */
const MENU = { width: 220, item: 44, reason: 60, overhang: 48 };

/** Buttons over the nodes, links and messages of a drawing, and the menu of one of them. Arrow keys move between them. */
export const Targets = memo(TargetButtons, looksTheSame);

/** The arrows of a sequence diagram stay in place, so their buttons need not be rendered for every frame. */
function looksTheSame(a: TargetsProps, b: TargetsProps): boolean {
  const isPlaying = ({ floor, isMoving }: TargetsProps) => isMoving && floor.isSequence === true;
  return isPlaying(a) && isPlaying(b) && a.floor === b.floor && a.moment.now.event === b.moment.now.event;
}

function TargetButtons({
  staging,
  moment,
  targets,
  floor,
  scrolls,
  isGame,
  isMoving,
  early,
  onMenu,
  menuOf,
  onChoose,
}: TargetsProps) {
  const root = useRef<HTMLDivElement>(null);
  const id = useId();
  const ofPlayer = useMessages(playerMessages);
  const [open, setOpen] = useState<Opened | null>(null);
  const [stop, setStop] = useState<Thing | null>(null);
  // A menu that closes leaves the pointer over a target at which nobody has aimed.
  const [isAiming, setAiming] = useState(true);
  const isHead = ({ thing }: Target) => scrolls && floor.isSequence === true && thing.kind === "node";
  function opened(target: Target): Opened {
    const { thing, box } = target;
    const visible = visiblePartOf(root.current!);
    const lowered = visible && isHead(target) ? Math.max(0, visible.top) : 0;
    return { thing, box: { ...box, y: box.y + lowered }, visible };
  }
  const show = (target: Target | null) => {
    setOpen(target && opened(target));
    onMenu(target !== null);
  };
  const hasMenu = ({ thing }: Target) => menuOf(thing).length > 0;
  const hasArrows = floor.isSequence === true;
  // Buttons that move in every frame would be costly, and hard to hit. A moving message is found by `targetAt`.
  const listed =
    isMoving && !hasArrows
      ? targets.filter(({ thing }) => thing.kind !== "message")
      : targets.filter(hasMenu);
  const tabStop = placeOfStop(listed, stop);

  function targetAt({ x, y }: { readonly x: number; readonly y: number }, among: readonly Target[]) {
    const { left, top, width } = root.current!.getBoundingClientRect();
    const scale = floor.width / width;
    const awayFrom = (box: Target["box"]) =>
      Math.max(
        0,
        Math.abs((x - left) * scale - box.x - box.width / 2) - box.width / 2,
        Math.abs((y - top) * scale - box.y - box.height / 2) - box.height / 2,
      );
    const away = ({ box, trail = [] }: Target) => Math.min(...[box, ...trail].map(awayFrom));
    const near = among.filter((target) => away(target) <= (target.thing.kind === "message" ? REACH : 0));
    // A tap on an arrow without a menu must not strike its neighbor.
    const nearest = (hasArrows ? near : near.filter(hasMenu)).sort((a, b) => away(b) - away(a)).at(-1);
    return nearest && hasMenu(nearest) ? nearest : undefined;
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
    const isBeside = hasArrows ? target === root.current : isMoving && !isInMenu;
    const messages = targets.filter(({ thing }) => thing.kind === "message");
    caught.current = isBeside ? targetAt({ x: clientX, y: clientY }, messages) : undefined;
  };
  const buttonFor = (thing: Thing) =>
    root.current!.querySelector<HTMLElement>(`[data-thing="${keyOf(thing)}"]`);
  const close = () => {
    // A message that moves may be gone after the choice, so the focus goes to the node that sent it.
    const { thing } = open!;
    const lasting: Thing =
      thing.kind === "message" && !hasArrows
        ? { kind: "node", node: staging.execution.envelopes[thing.envelope]!.from }
        : thing;
    (buttonFor(lasting) ?? root.current!.querySelector("button"))?.focus({ preventScroll: true });
    show(null);
    setAiming(false);
  };
  const onKeyDown = (press: KeyboardEvent) => {
    const next = tabStop + 1;
    const previous = tabStop - 1;
    const place = {
      ArrowRight: next,
      ArrowDown: next,
      ArrowLeft: previous,
      ArrowUp: previous,
      Home: 0,
      End: -1,
    }[press.key];
    if (press.key === "Escape" && open !== null) close();
    else if (place === undefined || open !== null) return;
    else buttonFor(listed.at(place % listed.length)!.thing)?.focus();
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
      data-is-aiming={isAiming || undefined}
      onPointerMove={() => setAiming(true)}
      onPointerDown={onPointerDown}
      onClick={() => {
        if (caught.current !== undefined) show(caught.current);
        caught.current = undefined;
      }}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      {listed.map((target, place) => {
        const { thing, box, ring = box } = target;
        const key = keyOf(thing);
        const isOpen = open !== null && keyOf(open.thing) === key;
        const isArrow = hasArrows && thing.kind === "message";
        const isInPlay = isArrow && isGame && menuOf(thing).some(({ reason }) => reason === null);
        const width = Math.max(LEAST, box.width);
        // A higher button would cover the arrow in the next row.
        const height = isArrow ? box.height : Math.max(LEAST, box.height);
        const left = box.x - (width - box.width) / 2;
        const top = box.y - (height - box.height) / 2;
        // The button of a name sticks, like the name itself.
        const position = isHead(target) ? { marginLeft: left, marginTop: top } : { left, top };
        return (
          <button
            key={key}
            type="button"
            data-thing={key}
            data-kind={thing.kind}
            data-is-arrow={isArrow || undefined}
            data-is-head={isHead(target) || undefined}
            data-is-in-play={isInPlay || undefined}
            tabIndex={place === tabStop ? 0 : -1}
            {...labelOf(targetWords(staging, moment, thing))}
            aria-description={isInPlay ? ofPlayer("shaded") : undefined}
            aria-haspopup="menu"
            aria-expanded={isOpen}
            style={{ ...position, width, height }}
            onFocus={() => setStop(thing)}
            onClick={() => show(isOpen || !hasMenu(target) ? null : target)}
          >
            {isArrow && (
              <span
                className="lc-scene-ring"
                style={{ left: ring.x - left, top: ring.y - top, width: ring.width, height: ring.height }}
              />
            )}
          </button>
        );
      })}
      {open !== null && touches.length > 0 && (
        <div
          key={keyOf(open.thing)}
          className="lc-menu lc-scene-menu"
          lang={languageMarkOf(t, targetWords(staging, moment, open.thing)).lang}
          style={placeBeside(open, touches, floor)}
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

/** The target that Tab leads to: the last one that had the focus. A lost message leaves its place to the next one. */
function placeOfStop(listed: readonly Target[], stop: Thing | null): number {
  if (stop === null) return 0;
  const place = listed.findIndex(({ thing }) =>
    thing.kind === "message" && stop.kind === "message"
      ? thing.envelope >= stop.envelope
      : keyOf(thing) === keyOf(stop),
  );
  return place === -1 && stop.kind === "message" ? listed.length - 1 : Math.max(0, place);
}

/** Below the target if the menu fits there, or else above it, or else over it. A menu that is too long for the frame hangs below, or scrolls if the rows do. */
function placeBeside({ box, visible }: Opened, items: readonly Offer[], { width, height }: Floor) {
  const { top, bottom } = visible ?? { top: -MENU.overhang, bottom: height + MENU.overhang };
  const needed =
    items.length * MENU.item + items.filter(({ reason }) => reason !== null).length * MENU.reason;
  const left = Math.max(4, Math.min(width - MENU.width - 4, box.x + box.width / 2 - MENU.width / 2));
  const below = box.y + box.height + 4;
  const across = { left, width: MENU.width };
  if (below + needed <= bottom) return { ...across, top: below };
  if (needed <= box.y - top) return { ...across, bottom: height - box.y + 4 };
  if (needed <= bottom - top) return { ...across, bottom: height - bottom };
  return visible ? { ...across, top, maxHeight: bottom - top, overflow: "auto" } : { ...across, top: below };
}
