/** The frame of an exercise. */
export const exerciseMessages = {
  name: "exercise",
  english: {
    exercise: "Exercise",
    solved: "Solved",
    solvedEarlier: "Solved earlier",
    changedSince: "You have changed your code since it passed.",
    testChanged: "The test may have changed since you solved this exercise. Check your answer again.",
    earlierCode: "Your code from then is [at the end of this page].",
    checkThisVersion: "Check your code to see whether it passes this one.",
    solvedOtherVersion: "You solved an earlier version of this exercise.",
    lapsed:
      "The checks have changed, and the code with which you solved this exercise no longer passes. Check it to see why.",
    restore: "Restore the code that passed",
    check: "Check",
    notChecked: "Press Check to see here which checks your code passes.",
    why: "Why the solution works",
    receipt: "Download receipt",
    cellsUseReference: "Later examples use the lesson’s solution until yours passes.",
    outputsWait: "The examples that use this answer show their outputs once it passes.",
    partOf: "In a class, this counts toward “{title}”.",
    cellsUseOwn: "Later examples use your solution.",
    cellsUseEarlier: "Later examples use your code that passed, until your new code passes too.",
    ignoredChanges: "Your changes to the lesson’s other code don’t affect this check.",
  },
} as const;
