import { shortcutMessages } from "@lightcone/base";
import { useEffect, useId, useRef, useState } from "react";
import { areSingleKeysOn, turnSingleKeys } from "./single-keys.ts";
import { useMessages } from "../page/language.tsx";
import { ErrorBoundary } from "../error-boundary.tsx";

/** Lists all shortcuts. Escape closes it and returns the focus. */
export function ShortcutDialog(props: { readonly onClose: () => void }) {
  return (
    <ErrorBoundary onClose={props.onClose}>
      <Dialog {...props} />
    </ErrorBoundary>
  );
}

function Dialog({ onClose }: { readonly onClose: () => void }) {
  const t = useMessages(shortcutMessages);
  const dialog = useRef<HTMLDialogElement>(null);
  const title = useId();
  const [isOn, setOn] = useState(areSingleKeysOn);
  useEffect(() => {
    if (!dialog.current!.open) dialog.current!.showModal();
  }, []);
  const close = () => dialog.current!.close();
  return (
    <dialog
      ref={dialog}
      className="lc-shortcuts"
      {...t.mark()}
      aria-labelledby={title}
      onClose={onClose}
      onClick={({ target, currentTarget }) => target === currentTarget && close()}
    >
      <div className="lc-shortcuts-body">
        <div className="lc-shortcuts-head">
          <h2 id={title}>{t.node("title")}</h2>
          <button type="button" className="lc-button" autoFocus onClick={close}>
            {t.node("close")}
          </button>
        </div>
        <label className="lc-shortcuts-choice">
          <input
            type="checkbox"
            checked={isOn}
            onChange={({ currentTarget }) => {
              turnSingleKeys(currentTarget.checked);
              setOn(currentTarget.checked);
            }}
          />
          {t.node("singleKeys", { key: <kbd>j</kbd> })}
        </label>
        {shortcutGroups(navigator.platform).map(({ title, shortcuts }) => (
          <section key={title}>
            <h3>{t.node(title)}</h3>
            <dl>
              {shortcuts.map((shortcut) => (
                <Line key={shortcut.does} {...shortcut} />
              ))}
            </dl>
          </section>
        ))}
      </div>
    </dialog>
  );
}

function Line({ keys, does }: Shortcut) {
  const t = useMessages(shortcutMessages);
  return (
    <div>
      <dt {...t.english}>
        {keys.map((combination, place) => (
          <span key={combination}>
            {place > 0 && <> {t.node("or")} </>}
            {combination.split(" ").map((key) => (
              <kbd key={key}>{key}</kbd>
            ))}
          </span>
        ))}
      </dt>
      <dd>{t.node(does)}</dd>
    </div>
  );
}

/** A shortcut. `keys` has its alternatives; keys in one text are pressed together. */
export type Shortcut = { readonly keys: readonly string[]; readonly does: Text };
export type ShortcutGroup = { readonly title: Text; readonly shortcuts: readonly Shortcut[] };

/** All shortcuts of a lesson's page, grouped by the place where they work. `platform` is that of the browser's `navigator`. */
export const shortcutGroups = (platform: string): readonly ShortcutGroup[] => {
  const isMac = /mac|iphone|ipad/i.test(platform);
  const format = isMac ? "Shift ⌥ F" : /linux/i.test(platform) ? "Ctrl Shift I" : "Shift Alt F"; // as in VS Code
  const command = isMac ? "⌘" : "Ctrl";
  return [
    {
      title: "anywhere",
      shortcuts: [
        { keys: ["?"], does: "show" },
        { keys: ["/", `${command} K`], does: "search" },
        { keys: ["j"], does: "nextCell" },
        { keys: ["k"], does: "previousCell" },
      ],
    },
    {
      title: "inCellAndEditor",
      shortcuts: [
        { keys: [`${command} Enter`], does: "run" },
        { keys: ["Shift Enter"], does: "runAndGo" },
        { keys: [`${command} Shift Enter`], does: "runAll" },
        { keys: [`${command} .`], does: "stop" },
        { keys: [`${command} S`], does: "save" },
      ],
    },
    {
      title: "inCell",
      shortcuts: [
        { keys: ["e"], does: "edit" },
        { keys: ["w"], does: "workbench" },
        { keys: ["d"], does: "compare" },
        { keys: ["r"], does: "reset" },
      ],
    },
    {
      title: "inEditor",
      shortcuts: [
        { keys: ["Escape"], does: "leave" },
        {
          keys: ["F12", `${command} click`],
          does: "definition",
        },
        { keys: [isMac ? "⌥ F12" : "Alt F12"], does: "peek" },
        { keys: ["Ctrl Space"], does: "complete" },
        {
          keys: [isMac ? "⌥ Enter" : "Alt Enter"],
          does: "fix",
        },
        { keys: ["F2"], does: "rename" },
        { keys: ["F8"], does: "nextError" },
        { keys: ["Ctrl G"], does: "line" },
        { keys: [`${command} F`], does: "find" },
        { keys: [format], does: "format" },
      ],
    },
    {
      title: "inExecution",
      shortcuts: [
        { keys: ["← → ↑ ↓"], does: "move" },
        { keys: ["Home", "End"], does: "firstOrLast" },
        { keys: ["Enter"], does: "toEvent" },
        { keys: ["+", "−"], does: "zoom" },
        { keys: ["0"], does: "wholeRun" },
      ],
    },
    {
      title: "onSlider",
      shortcuts: [
        { keys: ["← →"], does: "step" },
        { keys: ["Page Up", "Page Down"], does: "leap" },
        { keys: ["Home", "End"], does: "startOrEnd" },
      ],
    },
  ];
};

type Text = Exclude<keyof typeof shortcutMessages.english, "singleKeys">;
