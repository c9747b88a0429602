type LabelProps = {
  readonly text: string;
  /** The same with its formulas and code. The server has made it from the course's own files, so it is trusted. */
  readonly html?: string | undefined;
};

/** A title or a label. */
export const Label = ({ text, html }: LabelProps) =>
  html === undefined ? text : <span dangerouslySetInnerHTML={{ __html: html }} />;
