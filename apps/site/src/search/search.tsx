"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import { isLoaded, NotLoadedDialog, useLoaded } from "@lightcone/components/loading";
import { areSingleKeysOn, isTyping } from "@lightcone/components";
import { useDeferredValue, useEffect, useState } from "react";

/** The button for the search. The search itself is loaded on the first use. */
export function Search({ base }: { base: string }) {
  const t = useMessages(navigationMessages);
  const isAlive = useDeferredValue(true, false); // false until the scripts run, because a click would have no effect
  const [isOpen, setOpen] = useState(false);
  const dialog = useLoaded(isOpen, () => import("./search-dialog.tsx"));
  const isLoading = isOpen && dialog === null;
  const [typedEarly, setTypedEarly] = useState("");
  if (!isOpen && typedEarly !== "") setTypedEarly("");

  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      const isSlash = event.key === "/" && areSingleKeysOn();
      const isShortcut = isSlash || (event.key === "k" && (event.ctrlKey || event.metaKey));
      if (!isShortcut || isTyping(event.target)) return;
      event.preventDefault();
      setOpen(true);
    };
    document.addEventListener("keydown", listen);
    return () => document.removeEventListener("keydown", listen);
  }, []);

  // Readers begin to type before the field has arrived.
  useEffect(() => {
    if (!isLoading) return undefined;
    const keep = (event: KeyboardEvent) => {
      const { key } = event;
      if (event.ctrlKey || event.metaKey || isTyping(event.target)) return;
      if (key === "Escape") setOpen(false);
      else if (key === "Backspace") setTypedEarly((text) => text.slice(0, -1));
      else if (key.length === 1) setTypedEarly((text) => text + key);
      else return;
      event.preventDefault();
      event.stopPropagation(); // a question mark is also a shortcut
    };
    addEventListener("keydown", keep, { capture: true });
    return () => removeEventListener("keydown", keep, { capture: true });
  }, [isLoading]);

  return (
    <>
      <button
        type="button"
        className="search-button"
        disabled={!isAlive}
        aria-haspopup="dialog"
        aria-busy={isLoading}
        onClick={() => setOpen(true)}
      >
        {t.node("search")}
      </button>
      {dialog === "failed" && <NotLoadedDialog onClose={() => setOpen(false)} />}
      {isLoaded(dialog) && (
        <dialog.SearchDialog base={base} initialWords={typedEarly} onClose={() => setOpen(false)} />
      )}
    </>
  );
}
