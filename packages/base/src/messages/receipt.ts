/** The download of a receipt. */
export const receiptMessages = {
  name: "receipt",
  english: {
    name: "Your name (optional)",
    sharedName: "Name on the receipt and your variants",
    why: "Your instructor may need your name. The receipt also contains the title of the course and today’s date. The page sends nothing: you hand in the file yourself.",
    download: "Download",
    anyway: "Download anyway",
    nextStep:
      "Downloading does not hand in your work. Find {file} in your downloads, and submit it as your instructor has asked.",
    assigned: "If your instructor has assigned “{assignment}”, download the receipt on its page instead.",
    aboutLab:
      "The receipt contains your code. It is graded stage by stage, up to the first stage that fails.",
    passed: "You have passed {passed} of {count} stages.",
    passedEarlier: "You have passed {passed} of {count} stages, but you have changed your code since.",
    nonePassed: "No stage has passed a check in this browser yet, but that does not affect the grade.",
    usePassed: "Hand in the code that passed stage {number} instead",
  },
} as const;
