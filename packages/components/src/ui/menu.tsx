import { useLayoutEffect, useRef, useState, type KeyboardEvent } from "react";
import { MenuButton, type MenuButtonProps, type OpenMenu } from "./menu-button.tsx";
import { noteRoom } from "./menu-room.ts";
import type { LanguageMark } from "./page/language.tsx";

export type MenuItem = {
  readonly label: string;
  readonly mark?: LanguageMark;
  /** A second line, such as the reason why the item is disabled. */
  readonly note?: string | null;
  readonly noteMark?: LanguageMark;
  readonly isDisabled?: boolean;
  readonly onChoose: () => void;
};

export type MenuProps = Pick<MenuButtonProps, "text" | "label"> & { readonly items: readonly MenuItem[] };

/** A menu button after the WAI-ARIA pattern: arrow keys, Home, End, first letters and Escape work. */
export function Menu({ text, label, items }: MenuProps) {
  return (
    <MenuButton text={text} label={label}>
      {(menu) => <MenuList {...menu} items={items} />}
    </MenuButton>
  );
}

/** The items of an open menu. One of them has the focus. */
export function MenuList({ id, label, start, close, items }: OpenMenu & Pick<MenuProps, "items">) {
  const list = useRef<HTMLUListElement>(null);
  const [at, setAt] = useState((start + items.length) % items.length);

  useLayoutEffect(() => noteRoom(list.current!), []);
  useLayoutEffect(() => {
    const box = list.current!;
    const item = box.querySelectorAll<HTMLElement>("[role=menuitem]")[at];
    item?.focus({ preventScroll: true });
    if (box.scrollHeight > box.clientHeight) item?.scrollIntoView({ block: "nearest" });
  }, [at]);

  const choose = ({ isDisabled, onChoose }: MenuItem) => {
    if (isDisabled) return;
    close();
    onChoose();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const next = moved(event.key, at, items);
    if (next !== null) setAt(next);
    else if (event.key === "Enter" || event.key === " ") choose(items[at]!);
    else if (event.key === "Tab" && event.shiftKey) close();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <ul className="lc-menu-items" ref={list} id={id} role="menu" aria-label={label} onKeyDown={onKeyDown}>
      {items.map((item, place) => (
        <li
          key={item.label}
          role="menuitem"
          {...item.mark}
          tabIndex={-1}
          aria-disabled={item.isDisabled ?? false}
          onClick={() => choose(item)}
          onPointerMove={() => setAt(place)}
        >
          {item.label}
          {item.note && <small {...item.noteMark}> {item.note}</small>}
        </li>
      ))}
    </ul>
  );
}

/** The item that a key moves to; null if the key does nothing. */
function moved(key: string, from: number, items: readonly MenuItem[]): number | null {
  if (key === "ArrowDown") return (from + 1) % items.length;
  if (key === "ArrowUp") return (from + items.length - 1) % items.length;
  if (key === "Home") return 0;
  if (key === "End") return items.length - 1;
  if (key.length !== 1 || key === " ") return null;
  const begins = (at: number) => items[at % items.length]!.label.toLowerCase().startsWith(key.toLowerCase());
  const places = items.map((_, place) => from + 1 + place);
  const found = places.find(begins);
  return found === undefined ? null : found % items.length;
}
