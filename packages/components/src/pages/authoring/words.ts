/** The texts of an author's page. */
export const words = {
  group: "Saving to the course",
  save: { cell: "Save to the lesson", start: "Save the starter", solution: "Save the solution" },
  editSolution: "Edit the solution",
  editStarter: "Back to the starter",
  isSolution: "This code is the solution.",
  oldDraft: "The file has changed since your last draft, which is under “Other versions”.",
  saving: "Saving…",
  saved: (place: string) => `Saved to ${place}.`,
  restored: (place: string) => `${place} has its earlier code again.`,
  undo: "Undo",
  redo: "Redo",
  notSaved: (reason: string) => `Not saved. ${reason}`,
  notRead: (reason: string) => `The solution cannot be opened. ${reason}`,
  noServer: "“lightcone dev” does not answer. Start it, and try again. Your edit stays in this browser.",
  foreign:
    "This code may come from a link or an imported file. Reset the cell, and write the change yourself.",
  noStorage:
    "The browser stores no data for this page, so the page cannot know whether this code came from a link.",
  conflict: (place: string) => `${place} has changed since your edit began.`,

  behind: "The file has newer code than your edit. You still see your edit.",
  overtaken: "The file has changed, so you see its code. Your unsaved edit is kept.",
  difference: "Lines with − are only in the file, and lines with + only in your edit",
  useEdit: "Use my edit",
  useFile: "Keep the file’s code",
  merge: "Compare and merge",

  saveFigure: "Save as the figure",
  replaceGame: "Replace the game by a figure",
  savePlay: "Save as the solution",
  otherEdit: (cell: string) => `This run uses an unsaved edit of “${cell}”. Save or reset that code first.`,
  otherInput: (label: string) =>
    `This run depends on the value of “${label}”. Reset that input, and play again.`,
  tryInputs: (labels: readonly string[]) =>
    `These moves were made for the default ${labels.length === 1 ? "value" : "values"} of ` +
    `${new Intl.ListFormat("en").format(labels.map((label) => `“${label}”`))}. ` +
    "Try the other values: if the moves do not fit them, the cell fails for your readers.",
  endsAt: (timeMs: number) =>
    `The run also stops at ${timeMs} ms for every value. If that is too early, change “until” in the code.`,
  noCode: "The page cannot write these moves as code. Start again.",
  otherRun: "The new code did not give this run, so the cell keeps its earlier code.",
  changed: "The code was edited in the meantime. Play again.",
  noScript: "The buttons and menus of the game cannot repeat this win. Start again, and win with them.",
  noGoal: (line: string) => `This cell does not write the goal itself. Add this line to the goal: ${line}`,
} as const;
