/** The page that appears without a connection, and the notice of a page whose first files are missing. */
export const offlineMessages = {
  name: "offline",
  english: {
    title: "You are offline",
    explanation:
      "The course’s server cannot be reached, and this page is not stored in your browser. [Try again] when you have a connection. Your saved work is not affected.",
    noLessons: "No lesson is stored yet. This browser stores each lesson that you open with a connection.",
    storedLessons: "You can read, edit and run these lessons without a connection:",
    incomplete:
      "Parts of this page have not loaded, so it may look wrong or not respond. Check your connection. If this message stays, reload the page.",
  },
} as const;
