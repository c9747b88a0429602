import { useEffect, useId, useRef, useState } from "react";
import { areSingleKeysOn, turnSingleKeys } from "./single-keys.ts";

/** Lists all shortcuts. Escape closes it and returns the focus. */
export function ShortcutDialog({ onClose }: { readonly onClose: () => void }) {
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
      aria-labelledby={title}
      onClose={onClose}
      onClick={({ target, currentTarget }) => target === currentTarget && close()}
    >
      <div className="lc-shortcuts-body">
        <div className="lc-shortcuts-head">
          <h2 id={title}>Keyboard shortcuts</h2>
          <button type="button" className="lc-button" autoFocus onClick={close}>
            Close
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
          Use single-key shortcuts, such as <kbd>j</kbd>
        </label>
        {shortcutGroups(navigator.platform).map(({ title, shortcuts }) => (
          <section key={title}>
            <h3>{title}</h3>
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

const Line = ({ keys, does }: Shortcut) => (
  <div>
    <dt>
      {keys.map((combination, place) => (
        <span key={combination}>
          {place > 0 && " or "}
          {combination.split(" ").map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}
        </span>
      ))}
    </dt>
    <dd>{does}</dd>
  </div>
);

/** A shortcut. `keys` has its alternatives; keys in one text are pressed together. */
export type Shortcut = { readonly keys: readonly string[]; readonly does: string };
export type ShortcutGroup = { readonly title: string; readonly shortcuts: readonly Shortcut[] };

/** All shortcuts of a lesson's page, grouped by the place where they work. `platform` is that of the browser's `navigator`. */
export const shortcutGroups = (platform: string): readonly ShortcutGroup[] => {
  const isMac = /mac|iphone|ipad/i.test(platform);
  const format = isMac ? "Shift ⌥ F" : /linux/i.test(platform) ? "Ctrl Shift I" : "Shift Alt F"; // as in VS Code
  const command = isMac ? "⌘" : "Ctrl";
  return [
    {
      title: "Anywhere on the page, except while typing",
      shortcuts: [
        { keys: ["?"], does: "Show these shortcuts" },
        { keys: ["/", `${command} K`], does: "Search the course" },
        { keys: ["j"], does: "Go to the next cell" },
        { keys: ["k"], does: "Go to the previous cell" },
      ],
    },
    {
      title: "In a cell and in its editor",
      shortcuts: [
        { keys: [`${command} Enter`], does: "Run the cell, or check the answer" },
        { keys: ["Shift Enter"], does: "Run the cell and go to the next one" },
        { keys: [`${command} Shift Enter`], does: "Run all cells of the lesson" },
        { keys: [`${command} .`], does: "Stop the run" },
        { keys: [`${command} S`], does: "Save now; the page also saves as you type" },
      ],
    },
    {
      title: "In a cell, except while typing",
      shortcuts: [
        { keys: ["e"], does: "Edit the code" },
        { keys: ["w"], does: "Open the cell in the workbench" },
        { keys: ["d"], does: "Compare your code with the lesson’s" },
        { keys: ["r"], does: "Reset to the lesson’s code" },
      ],
    },
    {
      title: "In the editor",
      shortcuts: [
        { keys: ["Escape"], does: "Leave the editor" },
        {
          keys: ["F12", `${command} click`],
          does: "Go to the definition of a name, in a cell or a package",
        },
        { keys: [isMac ? "⌥ F12" : "Alt F12"], does: "Peek at the definition" },
        { keys: ["Ctrl Space"], does: "Complete a name and add its import" },
        {
          keys: [isMac ? "⌥ Enter" : "Alt Enter"],
          does: "Fix an underlined name, for example by importing it",
        },
        { keys: ["F2"], does: "Rename in all cells" },
        { keys: ["F8"], does: "Go to the next error" },
        { keys: ["Ctrl G"], does: "Go to a line" },
        { keys: [`${command} F`], does: "Find and replace" },
        { keys: [format], does: "Format the code" },
      ],
    },
    {
      title: "In an execution",
      shortcuts: [
        { keys: ["← → ↑ ↓"], does: "Move between events" },
        { keys: ["Home", "End"], does: "Go to the first or the last event" },
        { keys: ["Enter"], does: "Move the time cursor to the event" },
        { keys: ["+", "−"], does: "Zoom" },
        { keys: ["0"], does: "Show the whole run" },
      ],
    },
    {
      title: "On the time slider",
      shortcuts: [
        { keys: ["← →"], does: "Move the time cursor by one event" },
        { keys: ["Page Up", "Page Down"], does: "Move it by 20 events" },
        { keys: ["Home", "End"], does: "Move it to the start or the end" },
      ],
    },
  ];
};
