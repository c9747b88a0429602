import { useEffect, useEffectEvent } from "react";
import { enterView } from "./view-history.ts";

/** Lets the browser's Back close a view that fills the window. By default, that is a dialog which is open while it is mounted. */
export function useBackToClose(close: () => void, { isOpen = true, isModal = true } = {}): void {
  const onBack = useEffectEvent(close);
  useEffect(() => (isOpen ? enterView({ isModal, close: () => onBack() }) : undefined), [isOpen, isModal]);
}
