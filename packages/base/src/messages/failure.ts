/** The notices in place of a page, or a part of one, that could not be drawn. */
export const failureMessages = {
  name: "failure",
  english: {
    part: "This part of the page could not be shown.",
    tryAgain: "Try again",
    title: "This page could not be shown",
    advice:
      "Try again. If that does not help, turn off page translation and browser extensions, and reload the page.",
    savedWork: "Work that this browser has already saved is not affected.",
    home: "Go to the course",
  },
} as const;
