/** The pictures of the manual and the README. */
export const names = [
  "lesson",
  "cell",
  "game",
  "opponent",
  "inspect",
  "exercise",
  "drill",
  "review",
  "lab",
  "slides",
  "assignment",
  "feedback",
  "first-lesson",
  "animation",
] as const;

export type Name = (typeof names)[number];

/** The path from the root of the repository. */
export const fileOf = (name: Name): string =>
  name === "animation" ? "docs/scene.gif" : `docs/pictures/${name}.webp`;
