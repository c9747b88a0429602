import type { Mistake } from "./mistake.ts";
import { jsonHint } from "./texts.ts";

const withTheme = (value: unknown, files = {}) => ({
  "theme.json": JSON.stringify(value, null, 2),
  "theme/logo.svg": '<?xml version="1.0"?>\n<!-- <b> -->\n<svg xmlns="http://www.w3.org/2000/svg"/>',
  "theme/font.woff2": "wOF2",
  ...files,
});
const light = (colors: object) => withTheme({ colors: { light: colors } });
const dark = (colors: object) => withTheme({ colors: { dark: colors } });

const red = light({ accent: "#8c1515" });
const logo = withTheme({ logo: "theme/logo.svg" });
const font = withTheme({ fonts: { text: { regular: "theme/font.woff2" } } });

export const theme: readonly Mistake[] = [
  {
    name: "a theme that is not JSON",
    broken: { "theme.json": '{ "colors": {}, }' },
    fixed: red,
    message: `theme.json:1:17 this is not JSON: expected a key in double quotes — ${jsonHint}`,
  },
  {
    name: "a theme in the folder of its files",
    broken: { "theme/theme.json": "{}" },
    fixed: red,
    message: "theme/theme.json:1:1 the theme has no effect in this folder — Move it beside `course.json`.",
  },
  {
    name: "colors without a scheme",
    broken: withTheme({ colors: { accent: "#8c1515" } }),
    fixed: red,
    message: "theme.json:3:5 unknown key `colors.accent` — Possible names are light and dark.",
  },
  {
    name: "the name of a color in other tools",
    broken: light({ primary: "#8c1515" }),
    fixed: red,
    message:
      "theme.json:4:7 unknown key `colors.light.primary` — Did you mean `accent`? Possible names are paper, codePaper, ink, inkSoft, rule, accent, accentInk, accentWash, danger, ok and warn.",
  },
  {
    name: "a color as a word",
    broken: light({ accent: "maroon" }),
    fixed: light({ accent: "#800" }),
    message:
      'theme.json:4:7 `colors.light.accent` cannot be "maroon" — Write `#` and three or six hexadecimal digits, such as `"#8c1515"`.',
  },
  {
    name: "a pale accent",
    broken: light({ accent: "#FFCC00" }),
    fixed: light({ accent: "#856a00" }),
    message:
      "theme.json:4:7 the contrast of `colors.light.accent` with `paper` (#fdfcf9) is 1.4, and readers need 4.5 — Choose a darker color, such as `#856a00`.",
  },
  {
    name: "a dark accent on dark pages",
    broken: dark({ accent: "#8c1515" }),
    fixed: dark({ accent: "#ba7373" }),
    message:
      "theme.json:4:7 the contrast of `colors.dark.accent` with `paper` (#15161a) is 1.9, and readers need 4.5 — Choose a lighter color, such as `#ba7373`.",
  },
  {
    name: "a dark background for light pages",
    broken: light({ paper: "#222", ink: "#eee" }),
    fixed: light({ paper: "#fff", ink: "#222" }),
    message:
      "theme.json:4:7 the contrast of `colors.light.paper` with the colors of code is 1.0, and readers need 4.5 — Choose a lighter color, such as `#e9e9e9`.",
  },
  {
    name: "a background that hides code",
    broken: light({ codePaper: "#bbb" }),
    fixed: light({ codePaper: "#dedede" }),
    message:
      "theme.json:4:7 the contrast of `colors.light.codePaper` with the colors of code is 3.1, and readers need 4.5 — Choose a lighter color, such as `#dedede`.",
  },
  {
    name: "faint text on buttons",
    broken: dark({ accentInk: "#fff" }),
    fixed: dark({ accentInk: "#454545" }),
    message:
      "theme.json:4:7 the contrast of `colors.dark.accentInk` with `accent` (#b1abf2) is 2.1, and readers need 4.5 — Choose a darker color, such as `#454545`.",
  },
  {
    name: "a logo without its folder",
    broken: withTheme({ logo: "logo.svg" }),
    fixed: logo,
    message: "theme.json:2:3 there is no file `logo.svg` — Did you mean `theme/logo.svg`?",
  },
  {
    name: "a logo of another site",
    broken: withTheme({ logo: "https://example.org/logo.svg" }),
    fixed: logo,
    message:
      "theme.json:2:3 a page cannot load files from other sites — Copy the file into the course, and write its path from the folder of `theme.json`.",
  },
  {
    name: "a logo as PDF",
    broken: withTheme({ logo: "logo.pdf" }, { "logo.pdf": "%PDF-1.7" }),
    fixed: logo,
    message:
      "theme.json:2:3 the content of `logo.pdf` is not an SVG, PNG or JPEG picture — Save or download it in one of these formats.",
  },
  {
    name: "a logo that was copied from a page",
    broken: { ...logo, "theme/logo.svg": "<svg></svg>" },
    fixed: logo,
    message:
      'theme.json:2:3 browsers do not show `theme/logo.svg`, because it has no namespace — Add `xmlns="http://www.w3.org/2000/svg"` to its `<svg>` tag.',
  },
  {
    name: "only a dark logo",
    broken: withTheme({ darkLogo: "theme/logo.svg" }),
    fixed: logo,
    message: "theme.json:2:3 the theme has `darkLogo` but no `logo` — Add `logo` for light pages.",
  },
  {
    name: "a font by its name",
    broken: withTheme({ fonts: { text: "Lora" } }),
    fixed: font,
    message:
      'theme.json:3:5 `fonts.text` must be keys with values, but it is text — Name the file of the font: `{ "regular": "theme/font.woff2" }`.',
  },
  {
    name: "a failed download of a font",
    broken: { ...font, "theme/font.woff2": "<html>Not found</html>" },
    fixed: font,
    message:
      "theme.json:4:7 the content of `theme/font.woff2` is not a WOFF2, WOFF, TTF or OTF font — Save or download it in one of these formats.",
  },
];
