/** The keys of `theme.json`. */
import { z } from "zod";
import { schemaAddress } from "../diagnostics/json.ts";
import type { ColorName } from "./colors.ts";

const inHex = { error: 'Write `#` and three or six hexadecimal digits, such as `"#8c1515"`.' };
const color = z
  .string(inHex)
  .regex(/^#(?:[\da-fA-F]{3}){1,2}$/, inHex)
  .transform((text) => (text.length === 4 ? text.replace(/\w/g, "$&$&") : text).toLowerCase());

const uses: Record<ColorName, string> = {
  paper: "the background of the page",
  codePaper: "the background of code",
  ink: "text",
  inkSoft: "secondary text",
  rule: "lines",
  accent: "links and controls",
  accentInk: "text on the accent",
  accentWash: "the background of selected items",
  danger: "errors",
  ok: "successes",
  warn: "warnings",
};

const colors = z
  .strictObject(
    Object.fromEntries(
      Object.entries(uses).map(([name, use]) => [
        name,
        color.optional().describe(`The color of ${use}, as \`#rgb\` or \`#rrggbb\`.`),
      ]),
    ),
    {
      error: 'Write `{ "accent": "#8c1515" }`.',
    },
  )
  .optional();

const asPath = { error: "Write the path of a file, from the folder of `theme.json`." };
const path = z.string(asPath).min(1, asPath);

const font = z
  .strictObject(
    {
      regular: path,
      italic: path.optional(),
      bold: path.optional(),
      boldItalic: path.optional(),
      variable: z.boolean({ error: "Write `true` if one file contains all weights." }).optional(),
    },
    { error: 'Name the file of the font: `{ "regular": "theme/font.woff2" }`.' },
  )
  .optional();

export const themeSchema = z.strictObject(
  {
    $schema: schemaAddress,
    colors: z
      .strictObject(
        { light: colors, dark: colors },
        { error: 'Write `{ "light": { "accent": "#8c1515" } }`.' },
      )
      .optional(),
    logo: path.optional().describe("The path of an SVG, PNG or JPEG file for the header and link previews."),
    darkLogo: path.optional().describe("The path of a picture that replaces the logo on dark pages."),
    icon: path.optional().describe("The path of a picture that replaces the logo in the browser's tab."),
    fonts: z
      .strictObject(
        { text: font, interface: font, code: font },
        { error: 'Write `{ "text": { "regular": "theme/font.woff2" } }`.' },
      )
      .optional(),
  },
  { error: "Write one object with `colors`, `logo` or `fonts`." },
);
