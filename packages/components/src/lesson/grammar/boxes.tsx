import { type ReactNode, type ComponentProps, useId } from "react";

type WithChildren = { readonly children: ReactNode };

/** A list of what the reader can do after the lesson. */
export function Objectives({ children }: WithChildren) {
  return (
    <section className="lc-box lc-objectives">
      <p className="lc-box-title" lang="en">
        After this lesson you can
      </p>
      {children}
    </section>
  );
}

/** A list of the main points. */
export function Takeaways({ children }: WithChildren) {
  return (
    <section className="lc-box lc-takeaways">
      <p className="lc-box-title" lang="en">
        Key points
      </p>
      {children}
    </section>
  );
}

/** A common false belief (`wrong`) and its correction (the children). */
export function Misconception({ wrong, children }: WithChildren & { readonly wrong: ReactNode }) {
  return (
    <section className="lc-box lc-misconception">
      <p className="lc-box-title" lang="en">
        Common misconception
      </p>
      <p className="lc-wrong">
        <q>{wrong}</q>
      </p>
      <div className="lc-cure">{children}</div>
    </section>
  );
}

/** A question to answer before the next run. The answer (the children) is folded. */
export function Question({ ask, children }: WithChildren & { readonly ask: ReactNode }) {
  return (
    <section className="lc-box lc-question">
      <p className="lc-box-title" lang="en">
        Think first
      </p>
      <p>{ask}</p>
      <details>
        <summary lang="en">Show the answer</summary>
        <div>{children}</div>
      </details>
    </section>
  );
}

/**
 * A question, the cells that answer it (the children), and the result in a `Finding`. Readers who think about the
 * question first see more in the run.
 */
export function Experiment({ ask, children }: WithChildren & { readonly ask: ReactNode }) {
  return (
    <section className="lc-experiment">
      <p className="lc-box-title" lang="en">
        Experiment
      </p>
      <p className="lc-ask">{ask}</p>
      {children}
    </section>
  );
}

/** The result of an experiment, folded. */
export function Finding({ children }: WithChildren) {
  return (
    <details className="lc-finding">
      <summary lang="en">Result</summary>
      <div>{children}</div>
    </details>
  );
}

export type Needed = {
  readonly title: string;
  readonly address: string;
  readonly language?: string | undefined;
};

export function Needs({ lessons }: { readonly lessons: readonly Needed[] }) {
  return (
    <p className="lc-needs" lang="en" dir="ltr">
      Builds on{" "}
      {lessons.map(({ title, address, language }, place) => (
        <span key={address}>
          {place === 0 ? "" : place === lessons.length - 1 ? " and " : ", "}
          <a href={address} lang={language} dir="auto">
            {title}
          </a>
        </span>
      ))}
      .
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
export function Table(props: ComponentProps<"table">) {
  return (
    <div className="lc-table" role="group" aria-label="Table" tabIndex={0}>
      <table {...props} />
    </div>
  );
}

/**
 * A note in the margin, or folded under its mark on narrow screens. It is inside a paragraph, where HTML does not
 * allow `details`. A checkbox folds it instead, which works without scripts and by keyboard.
 */
export function Sidenote({ children }: { readonly children: ReactNode }) {
  const id = useId();
  return (
    <span className="lc-sidenote">
      <input type="checkbox" id={id} aria-label="Show the side note" />
      <label htmlFor={id} aria-hidden="true" />
      <small role="note">{children}</small>
    </span>
  );
}
