/** The keys of `theme.json`. */
import { z } from "zod";
import { standardColors } from "./colors.ts";

const inHex = { error: 'Write `#` and three or six hexadecimal digits, such as `"#8c1515"`.' };
const color = z
  .string(inHex)
  .regex(/^#(?:[\da-f]{3}){1,2}$/i, inHex)
  .transform((text) => (text.length === 4 ? text.replace(/\w/g, "$&$&") : text).toLowerCase());

const colors = z
  .strictObject(
    Object.fromEntries(Object.keys(standardColors.light).map((name) => [name, color.optional()])),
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
    colors: z
      .strictObject(
        { light: colors, dark: colors },
        { error: 'Write `{ "light": { "accent": "#8c1515" } }`.' },
      )
      .optional(),
    logo: path.optional(),
    darkLogo: path.optional(),
    icon: path.optional(),
    fonts: z
      .strictObject(
        { text: font, interface: font, code: font },
        { error: 'Write `{ "text": { "regular": "theme/font.woff2" } }`.' },
      )
      .optional(),
  },
  { error: "Write one object with `colors`, `logo` or `fonts`." },
);
