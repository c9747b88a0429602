import { textMessages } from "@lightcone/base";
import { type ReactNode, type ComponentProps, useId } from "react";
import { messagesOf, type Translated } from "../../ui/page/messages.tsx";
import { OutcomeFold } from "./outcome-fold.tsx";

type BoxProps = Translated & { readonly children: ReactNode };

/** A list of what the reader can do after the lesson. */
export function Objectives({ children, translation }: BoxProps) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-box lc-objectives">
      <p className="lc-box-title" lang={t.mark("objectives").lang}>
        {t("objectives")}
      </p>
      {children}
    </section>
  );
}

/** A list of the main points. */
export function Takeaways({ children, translation }: BoxProps) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-box lc-takeaways">
      <p className="lc-box-title" lang={t.mark("takeaways").lang}>
        {t("takeaways")}
      </p>
      {children}
    </section>
  );
}

/** A common false belief (`wrong`) and its correction (the children). */
export function Misconception({ wrong, children, translation }: BoxProps & { readonly wrong: ReactNode }) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-box lc-misconception">
      <p className="lc-box-title" lang={t.mark("misconception").lang}>
        {t("misconception")}
      </p>
      <p className="lc-wrong">
        <q>{wrong}</q>
      </p>
      <div className="lc-cure">{children}</div>
    </section>
  );
}

/** A question to answer before the next run. The answer (the children) is folded. */
export function Question({ ask, children, translation }: BoxProps & { readonly ask: ReactNode }) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-box lc-question">
      <p className="lc-box-title" lang={t.mark("thinkFirst").lang}>
        {t("thinkFirst")}
      </p>
      <p>{ask}</p>
      <details>
        <summary lang={t.mark("showAnswer").lang}>{t("showAnswer")}</summary>
        <div>{children}</div>
      </details>
    </section>
  );
}

/**
 * A question, the cells that answer it (the children), and the result in a `Finding`. Readers who think about the
 * question first see more in the run.
 */
export function Experiment({ ask, children, translation }: BoxProps & { readonly ask: ReactNode }) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-experiment">
      <p className="lc-box-title" lang={t.mark("experiment").lang}>
        {t("experiment")}
      </p>
      <p className="lc-ask">{ask}</p>
      {children}
    </section>
  );
}

/** The result of an experiment, folded. */
export function Finding({ children, translation }: BoxProps) {
  const t = messagesOf(textMessages, translation);
  return (
    <details className="lc-finding">
      <summary lang={t.mark("finding").lang}>{t("finding")}</summary>
      <div>{children}</div>
    </details>
  );
}

/** The text that gives away the prediction or the game of a cell (`of`). It is folded until the reader knows the answer. */
export function Outcome({ of, children, translation }: BoxProps & { readonly of: string }) {
  const t = messagesOf(textMessages, translation);
  return (
    <OutcomeFold cell={of}>
      <summary lang={t.mark("showOutcome").lang}>{t("showOutcome")}</summary>
      {children}
    </OutcomeFold>
  );
}

export type Needed = {
  readonly title: string;
  readonly address: string;
  readonly language?: string | undefined;
};

export function Needs({ lessons, translation }: Translated & { readonly lessons: readonly Needed[] }) {
  const t = messagesOf(textMessages, translation);
  const links = lessons.map(({ title, address, language }) => (
    <a key={address} href={address} lang={language} dir="auto">
      {title}
    </a>
  ));
  return (
    <p className="lc-needs" {...t.mark("needs")}>
      {t.node("needs", { lessons: links })}
    </p>
  );
}

/** An author's picture, in the frame of all figures. */
export function Figure({ caption, children }: { readonly caption: ReactNode; readonly children: ReactNode }) {
  return (
    <figure className="lc-figure lc-frame">
      <figcaption className="lc-frame-caption">{caption}</figcaption>
      <div className="lc-frame-picture">{children}</div>
    </figure>
  );
}

/** A table that scrolls sideways on narrow screens. It replaces MDX's `table`. */
export function Table({ translation, ...props }: Translated & ComponentProps<"table">) {
  const t = messagesOf(textMessages, translation);
  return (
    <div className="lc-table" role="group" aria-label={t("table")} tabIndex={0}>
      <table {...props} />
    </div>
  );
}

/**
 * A note in the margin, or folded under its mark on narrow screens. It is inside a paragraph, where HTML does not
 * allow `details`. A checkbox folds it instead, which works without scripts and by keyboard.
 */
export function Sidenote({ children, translation }: BoxProps) {
  const t = messagesOf(textMessages, translation);
  const id = useId();
  return (
    <span className="lc-sidenote">
      <input type="checkbox" id={id} {...t.label("sidenote")} />
      <label htmlFor={id} aria-hidden="true" />
      <small role="note">{children}</small>
    </span>
  );
}
