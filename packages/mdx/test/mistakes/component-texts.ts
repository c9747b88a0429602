/** Short ways to write lessons with a component. */
import { head, lesson } from "./texts.ts";

export const dialFile = "lessons/clocks/dial.tsx";

/** The file of a component that returns this expression. */
export const returning = (expression: string) =>
  `export default function Dial(props) {\n  return ${expression};\n}\n`;

/** A lesson with an import in line 7 and a text from line 9, and the file of its component. */
export const withDial = ({
  line = 'import Dial from "./dial.tsx"',
  text = "<Dial />",
  code = returning("<div>{props.children}</div>"),
  before = "",
} = {}) => ({ [lesson]: `${head}${line}\n\n${text}\n`, [dialFile]: before + code });
