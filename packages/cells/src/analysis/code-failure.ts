/** Errors of a cell's code as a whole, whose subject depends on who reads them. */

/** @param deed the message without its subject, such as "threw 3." */
export const describeCellFailure = (deed: string) => ({
  message: `The cell ${deed}`,
  detail: { code: "code-failed", deed } as const,
});

type Failure = {
  readonly message: string;
  readonly detail?: { readonly code: string; readonly deed?: string } | undefined;
};

/** The message of an error in code that its author does not know as a cell, such as the file of a lab. */
export const formatFailure = (subject: string, { message, detail }: Failure): string =>
  detail?.code === "code-failed" ? `${subject} ${detail.deed}` : message;
