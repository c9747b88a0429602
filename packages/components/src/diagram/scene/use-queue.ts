import { useEffectEvent, useLayoutEffect, useState } from "react";

/** Carries out items in order, one for each render, so that each sees the result of the one before it. */
export function useQueue<Item>(isHeld: boolean, carryOut: (item: Item) => void) {
  const [items, setItems] = useState<readonly Item[]>([]);
  const takeFirst = useEffectEvent(() => {
    setItems((all) => all.slice(1));
    carryOut(items[0]!);
  });
  useLayoutEffect(() => {
    if (!isHeld && items.length > 0) takeFirst();
  }, [isHeld, items]);
  return {
    isEmpty: items.length === 0,
    add: (item: Item) => setItems((all) => [...all, item]),
    clear: () => setItems([]),
  };
}
