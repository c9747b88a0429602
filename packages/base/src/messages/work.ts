/** The end of a lesson, and warnings that work is not saved. */
export const workMessages = {
  name: "work",
  english: {
    yourWork: "Your work",
    yourWorkLead:
      "Your changes are saved in this browser only. Export them to keep a copy or to continue in another browser.",
    exportAll: "Export all saved work",
    importWork: "Import saved work",
    deleteAll: "Delete all saved work",
    aboutDeleting:
      "This deletes your work on the whole course from this browser: code, answers, progress and notebooks. You export it first, so that you can get it back. Close the course’s other tabs before you begin.",
    checkExport: "Make sure that the file is in your downloads. On a shared computer, do not leave it there.",
    startAfresh: "You can start afresh, or import the file to get your work back.",
    menu: "More actions for this page",
    cutEdit: "Your edit of the cell “{cell}”, which is no longer on this page",
    goneEdit: "Your edit of “{cell}” in “{lesson}”",
    goneEdits: "Your work on pages that this course no longer has",
    staysHere: "Your work stays in this browser.",
    saved: "Saved",
    notSaved: "Not saved",
    running: "The cells are running…",
    ran: "The run has ended. The results are in the cells above.",
    runAll: "Run all cells",
    openInNotebook: "Open the lesson in a notebook",
    downloadProject: "Download the lesson as a project",
    embed: "Embed a figure",
    unreadRefused:
      "Your saved work cannot be read: the browser refuses to store data, as some browsers do in private windows. You see the lesson’s own code, and your changes may not be saved.",
    unreadFull:
      "Your saved work cannot be read: the browser has no space left for this site. You see the lesson’s own code, and your changes may not be saved.",
    unreadNotLoaded:
      "Your saved work cannot be read yet, because a download has failed. Check your connection. The page tries again at your next click.",
    unreadOlderTab:
      "Your saved work cannot be read: another tab has an older version of this page open; reload that tab. You see the lesson’s own code, and your changes may not be saved.",
    unsavedRefused:
      "Your changes are not saved: the browser refuses to store data, as some browsers do in private windows. They last until you close this page. Export them to keep them.",
    unsavedFull:
      "Your changes are not saved: the browser has no space left for this site. They last until you close this page. Export them to keep them.",
    unsavedNotLoaded:
      "Your changes are not saved yet, because a download has failed. Check your connection. The page tries again at your next click.",
    unsavedOlderTab:
      "Your changes are not saved: another tab has an older version of this page open; reload that tab. They last until you close this page. Export them to keep them.",
  },
} as const;
