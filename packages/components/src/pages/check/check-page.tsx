"use client";
import type { Choice } from "@lightcone/diagrams/reports";
import { useEffect, useRef, useState } from "react";
import { useIsHydrated } from "../../ui/hydration.ts";
import { type Example, examples } from "./examples.ts";
import { type FieldName, fieldNames, type Form, readForm, textOf } from "./form.ts";
import { OptionsForm, verbatim } from "./options-form.tsx";
import { Results } from "./results.tsx";
import { type Entry, useChecks } from "./use-checks.ts";
import { useDroppedFiles } from "./use-dropped-files.ts";
import { ErrorBoundary } from "../../ui/error-boundary.tsx";

/** The page keeps every report with its history in memory. */
const mostFiles = 200;

const entryOf = (name: string, content: Blob): Entry => ({ name, content, chosen: {}, report: null });

/** The page that checks history files. The files stay in the browser. */
export function CheckPage() {
  const { entries, status, check, stop } = useChecks();
  const [form, setForm] = useState<Form>({});
  // The options that a report proposed. They are about one history, so the next one does not get them.
  const [proposed, setProposed] = useState<Form>({});
  const [mistake, setMistake] = useState<{ readonly field?: FieldName; readonly problem: string } | null>(
    null,
  );
  const [starts, setStarts] = useState(0);
  const chooser = useRef<HTMLInputElement>(null);
  const pasted = useRef<HTMLTextAreaElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (starts > 0) heading.current?.focus();
  }, [starts]);
  // The page is too short to scroll to a result before it exists. A reader who has gone elsewhere is left alone.
  const isRunning = status !== null;
  useEffect(() => {
    if (document.activeElement === heading.current)
      heading.current?.parentElement?.scrollIntoView({ block: "nearest" });
  }, [starts, isRunning]);

  function start(next: readonly Entry[], filled = form): void {
    const read = readForm(filled);
    setForm(filled);
    setMistake("problem" in read ? read : null);
    // With a wrong option the page keeps the files, so that the reader can correct it and check again.
    check(next, "options" in read ? read.options : null);
    if ("options" in read) setStarts(starts + 1);
  }
  function startNew(next: readonly Entry[], filled = form): void {
    const typed = fieldNames.filter((name) => filled[name] !== proposed[name]);
    setProposed({});
    start(next, Object.fromEntries(typed.map((name) => [name, filled[name]])));
  }
  function open(files: readonly File[]): void {
    if (files.length > mostFiles)
      setMistake({
        problem: `The page checks at most ${mostFiles} files at once. Choose fewer, or use the command.`,
      });
    else if (files.length > 0) startNew(files.map((file) => entryOf(file.name, file)));
  }
  function tryOut({ name, text }: Example): void {
    if (pasted.current?.value === "" || examples.some((each) => each.text === pasted.current?.value))
      pasted.current!.value = text;
    startNew([entryOf(name, new Blob([text]))], {});
  }
  function choose(place: number, { option, value }: Choice): void {
    const entry = { ...entries[place]!, report: null };
    if (entries.length > 1)
      return start(entries.with(place, { ...entry, chosen: { ...entry.chosen, [option]: value } }));
    const text = textOf(option, value);
    setProposed({ ...proposed, [option]: text });
    start([entry], { ...form, [option]: text });
  }
  const again = () => start(entries.map(({ name, content }) => entryOf(name, content)));
  const isDragging = useDroppedFiles(open);

  return (
    <div className="lc-checker">
      <fieldset disabled={!useIsHydrated()} aria-label="The history">
        <div className="lc-checker-drop" data-dragging={isDragging}>
          <p>Drop history files anywhere on this page.</p>
          <button type="button" className="lc-button" onClick={() => chooser.current?.click()}>
            Choose files
          </button>
          <input
            ref={chooser}
            type="file"
            multiple
            hidden
            onChange={({ target }) => {
              open([...(target.files ?? [])]);
              target.value = ""; // so that the reader can choose the same file after it has changed
            }}
          />
        </div>
        <p className="lc-checker-buttons" role="group" aria-label="Examples">
          <span>Or try an example:</span>
          {examples.map((example) => (
            <button key={example.name} type="button" className="lc-button" onClick={() => tryOut(example)}>
              {example.label}
            </button>
          ))}
        </p>
        <details>
          <summary>Paste a history</summary>
          <textarea ref={pasted} rows={8} wrap="off" aria-label="The text of a history" {...verbatim} />
          <button
            type="button"
            className="lc-button"
            onClick={() => startNew([entryOf("pasted text", new Blob([pasted.current!.value]))])}
          >
            Check the text
          </button>
        </details>
        <OptionsForm
          form={form}
          wrong={mistake?.field ?? null}
          onChange={setForm}
          onSubmit={entries.length > 0 ? again : null}
        />
      </fieldset>
      <p role="alert">{mistake?.problem}</p>
      <section aria-label="Result">
        <h2
          ref={heading}
          tabIndex={-1}
          hidden={status === null && entries.every(({ report }) => report === null)}
        >
          Result
        </h2>
        <ErrorBoundary resetKeys={[entries]}>
          <Results
            entries={entries}
            status={status}
            onChoose={choose}
            onStop={() => {
              stop();
              heading.current?.focus(); // the button disappears
            }}
          />
        </ErrorBoundary>
      </section>
    </div>
  );
}
