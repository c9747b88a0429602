"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import { useEffect, useState } from "react";

const choices = ["system", "light", "dark"] as const;
type Choice = (typeof choices)[number];

const dark = "(prefers-color-scheme: dark)";
const forced = "(forced-colors: active)";

/** Chooses the light or the dark colors, or those of the system. The script in the head has already applied an earlier choice. */
export function ThemeChoice() {
  const t = useMessages(navigationMessages);
  const [choice, setChoice] = useState<Choice>("system");

  useEffect(() => {
    // If a browser translates the page before React starts, React renders it anew and removes the attributes of the root.
    const known = storedChoice();
    setChoice(known);
    apply(known);
  }, []);

  useEffect(() => {
    const settings = [matchMedia(dark), matchMedia(forced)];
    const follow = () => apply(document.documentElement.dataset.themeChoice as Choice);
    for (const setting of settings) setting.addEventListener("change", follow);
    return () => {
      for (const setting of settings) setting.removeEventListener("change", follow);
    };
  }, []);

  const choose = (name: Choice) => {
    setChoice(name);
    apply(name);
    try {
      localStorage.setItem("theme", name);
    } catch {
      // The browser allows no storage, as in private mode. The choice then applies to this page only.
    }
  };

  return (
    <label className="theme-choice">
      {t.node("colors")}
      <select value={choice} onChange={({ target }) => choose(target.value as Choice)}>
        {choices.map((name) => (
          <option key={name} value={name} {...t.mark(name)}>
            {t(name)}
          </option>
        ))}
      </select>
    </label>
  );
}

function storedChoice(): Choice {
  try {
    return choices.find((name) => name === localStorage.getItem("theme")) ?? "system";
  } catch {
    return "system";
  }
}

/** Forced colors overrule the choice, because drawings must suit the background that the system gives them. */
function apply(choice: Choice) {
  const { dataset } = document.documentElement;
  dataset.themeChoice = choice;
  const ofSystem = matchMedia(dark).matches ? "dark" : "light";
  dataset.theme = choice === "system" || matchMedia(forced).matches ? ofSystem : choice;
}
