/** The colors of a theme. Each is written as `#rrggbb`. */

export const schemes = ["light", "dark"] as const;
export type Scheme = (typeof schemes)[number];

/** The colors of a course without a theme. A test compares them with the style sheet of the site. */
export const standardColors = {
  light: {
    paper: "#fdfcf9",
    ink: "#1e1d1b",
    inkSoft: "#605c54",
    rule: "#e4e0d7",
    accent: "#443a9b",
    accentInk: "#fdfcf9",
    accentWash: "#efedf8",
    danger: "#a3241d",
    ok: "#1c6b43",
    warn: "#855700",
    codePaper: "#f6f4ee",
  },
  dark: {
    paper: "#15161a",
    ink: "#dcd8cf",
    inkSoft: "#a29d93",
    rule: "#32343b",
    accent: "#b1abf2",
    accentInk: "#16151f",
    accentWash: "#23233a",
    danger: "#f0897e",
    ok: "#7fc79a",
    warn: "#dcb162",
    codePaper: "#1c1d22",
  },
};

export type ColorName = keyof typeof standardColors.light;
export type Colors = Readonly<Record<ColorName, string>>;
/** The colors that an author has written. */
export type ChosenColors = Readonly<Record<Scheme, Partial<Colors>>>;

/** The color that has the most contrast with the background of each scheme, and the one that has the least. */
export const extremes = {
  light: { text: "#000000", background: "#ffffff" },
  dark: { text: "#ffffff", background: "#000000" },
} as const;

/** All colors of a scheme. Those that the author has left out match the chosen background and accent. */
export function completeColors(chosen: ChosenColors, scheme: Scheme): Colors {
  const own = chosen[scheme];
  const { paper } = { ...standardColors[scheme], ...own };
  const { text } = extremes[scheme];
  const other = chosen[scheme === "light" ? "dark" : "light"].accent;
  const accent = own.accent ?? (other && shades(other, text).find((shade) => contrast(shade, paper) >= 7));
  return {
    ...standardColors[scheme],
    ...(own.paper && { rule: mix(paper, text, 0.12), codePaper: mix(paper, text, 0.03) }),
    ...((accent ?? own.paper) && {
      accentInk: paper,
      accentWash: mix(paper, accent ?? standardColors[scheme].accent, 0.08),
    }),
    ...(accent && { accent }),
    ...own,
  };
}

/** The colors from one to another, in steps of one percent. */
export const shades = (from: string, to: string): readonly string[] =>
  Array.from({ length: 101 }, (_, percent) => mix(from, to, percent / 100));

/** The contrast ratio of WCAG 2.2, from 1 to 21. */
export function contrast(a: string, b: string): number {
  const both = [luminance(a) + 0.05, luminance(b) + 0.05];
  return Math.max(...both) / Math.min(...both);
}

const channels = (color: string) => [1, 3, 5].map((at) => parseInt(color.slice(at, at + 2), 16));

function luminance(color: string): number {
  const [red, green, blue] = channels(color)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

function mix(from: string, to: string, share: number): string {
  const target = channels(to);
  const mixed = channels(from).map((value, place) => Math.round(value + (target[place]! - value) * share));
  return `#${mixed.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
}
