import { navigationMessages } from "@lightcone/base";
import type { Messages } from "@lightcone/components/messages";
import { useMessages } from "@lightcone/components/language";
import { NotLoaded } from "@lightcone/components/loading";
import { useId, useLayoutEffect, useMemo, useRef, useState, type KeyboardEvent } from "react";
import { addressOf, echoOf, excerptOf } from "./excerpt.ts";
import { readLastWords, rememberWords } from "./last-words.ts";
import type { Found } from "./search-entries.ts";
import { maxShown } from "./site-search.ts";
import { type SearchState, useSearch } from "./use-search.ts";
import { inLanguage } from "../language.ts";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

export type SearchDialogProps = {
  /** The folder of the host in which the site is served. */
  readonly base: string;
  /** What the reader has typed before the field arrived. It replaces the last words. */
  readonly initialWords: string;
  readonly onClose: () => void;
};

/**
 * Searches the course while the reader types. The field and the list are a combobox: arrow keys choose a result, Enter opens it, and
 * Escape closes the dialog.
 */
export function SearchDialog(props: SearchDialogProps) {
  return (
    <ErrorBoundary onClose={props.onClose}>
      <Dialog {...props} />
    </ErrorBoundary>
  );
}

function Dialog({ base, initialWords, onClose }: SearchDialogProps) {
  const t = useMessages(navigationMessages);
  const dialog = useRef<HTMLDialogElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const list = useId();
  const [words, setWords] = useState(() => initialWords || readLastWords());
  const [chosen, setChosen] = useState(0);
  const search = useSearch(base, words, chosen);
  const shown = search.found.slice(0, maxShown);

  useLayoutEffect(() => {
    dialog.current?.showModal();
    // The last words are selected, so that typing replaces them. After early typing, the cursor is at the end.
    field.current?.setSelectionRange(initialWords.length, words.length);
  }, []);

  const idOf = (place: number) => `${list}-${place}`;
  const optionAt = (place: number) => document.getElementById(idOf(place));
  const close = () => dialog.current?.close();
  const leaveForResult = () => {
    rememberWords(words);
    close();
  };
  const choose = (place: number) => {
    setChosen(place);
    optionAt(place)?.scrollIntoView({ block: "nearest" });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (shown.length === 0 || event.nativeEvent.isComposing) return;
    if (step !== undefined) choose((chosen + step + shown.length) % shown.length);
    else if (event.key === "Enter") optionAt(chosen)?.click();
    else return;
    event.preventDefault();
  };

  return (
    <dialog
      ref={dialog}
      className="search-dialog"
      {...t.label("searchCourse")}
      onClose={onClose}
      onClick={(event) => event.target === dialog.current && close()}
    >
      <div className="search-field">
        <input
          ref={field}
          type="text"
          inputMode="search"
          enterKeyHint="go"
          role="combobox"
          {...t.label("searchCourse")}
          aria-autocomplete="list"
          aria-controls={list}
          aria-expanded={shown.length > 0}
          aria-activedescendant={shown.length > 0 ? idOf(chosen) : undefined}
          placeholder={t("searchPlaceholder")}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={words}
          onChange={(event) => {
            setWords(event.target.value);
            choose(0);
          }}
          onKeyDown={onKeyDown}
          dir="auto"
        />
        <button type="button" onClick={close}>
          {t.node("close")}
        </button>
      </div>
      <p className="search-status" role="status">
        {messageOf(search, words, t)}
      </p>
      <div id={list} className="search-results" role="listbox" {...t.label("results")}>
        {shown.map((each, place) => (
          <Result
            key={`${each.entry.kind} ${each.entry.url}`}
            id={idOf(place)}
            found={each}
            isChosen={place === chosen}
            onPoint={() => setChosen(place)}
            onOpen={leaveForResult}
          />
        ))}
      </div>
      {search.hasFailed && <NotLoaded />}
    </dialog>
  );
}

type ResultProps = {
  readonly id: string;
  readonly found: Found;
  readonly isChosen: boolean;
  readonly onPoint: () => void;
  readonly onOpen: () => void;
};

/** A result: a link that the pointer opens like any other. The field keeps the focus. */
function Result({ id, found, isChosen, onPoint, onOpen }: ResultProps) {
  const { kind, title, within } = found.entry;
  // Browsers without text fragments would take the words for a part of the anchor, and would not find it.
  const address = useMemo(
    () => ("fragmentDirective" in document ? addressOf(found) : found.entry.url),
    [found],
  );
  const excerpt = useMemo(() => excerptOf(found), [found]);
  const pieces = excerpt.map(({ text, isMatch }, place) =>
    isMatch ? <mark key={place}>{text}</mark> : text,
  );
  return (
    <a
      id={id}
      role="option"
      {...inLanguage(found.entry.language)}
      aria-selected={isChosen}
      tabIndex={-1}
      href={address}
      onPointerMove={onPoint}
      onClick={onOpen}
    >
      <span className="search-title">{title}</span> <span className="search-within">{within}</span>
      <span className="search-excerpt">
        {kind === "code" ? <code translate="no">{pieces}</code> : pieces}
      </span>
    </a>
  );
}

function messageOf(
  { found, isLoading, hasFailed }: SearchState,
  words: string,
  t: Messages<typeof navigationMessages>,
) {
  const count = found.length;
  if (words.trim() === "") return "";
  if (isLoading) return t.node("searching");
  if (count === 0) return hasFailed ? "" : t.node("noResults", { words: echoOf(words) });
  return count > maxShown
    ? t.node("firstResults", { count, shown: maxShown })
    : t.node("resultCount", { count });
}
