import type { Mistake } from "./mistake.ts";
import { slider, soundSlider } from "./texts.ts";

export const inputs: readonly Mistake[] = [
  {
    name: "an input without a name",
    broken: slider('label="Delay" min={1} max={9} value={5}'),
    fixed: soundSlider,
    message:
      '7:1 `Slider` has no `name` — Write `name="delta"`, its name in cells, which begins with a lower-case letter.',
  },
  {
    name: "`label` with a typing mistake",
    broken: slider('name="delta" lable="Delay" min={1} max={9} value={5}'),
    fixed: soundSlider,
    message:
      "7:22 `Slider` has no attribute `lable` — Did you mean `label`? Possible names are name, label, unit, min, max, step and value.",
  },
  {
    name: "`default` in place of `value`",
    broken: slider('name="delta" label="Delay" min={1} max={9} default={5}'),
    fixed: soundSlider,
    message:
      "7:52 `Slider` has no attribute `default` — Did you mean `value`? Possible names are name, label, unit, min, max, step and value.",
  },
  {
    name: "a number in quotes",
    broken: slider('name="delta" label="Delay" min="1" max={9} value={5}'),
    fixed: soundSlider,
    message: '7:36 the min of `Slider` cannot be "1" — Write the number in braces: `min={1}`.',
  },
  {
    name: "a value outside of the range",
    broken: slider('name="delta" label="Delay" min={1} max={9} value={10}'),
    fixed: soundSlider,
    message: "7:52 the value of `Slider` cannot be 10 — Write a value from 1 to 9.",
  },
  {
    name: "a value between two steps",
    broken: slider('name="delta" label="Delay" min={1} max={9} step={2} value={4}'),
    fixed: soundSlider,
    message: "7:61 the value of `Slider` cannot be 4 — Write 1 plus a multiple of 2.",
  },
  {
    name: "a name with a hyphen",
    broken: slider('name="longest-delay" label="Delay" min={1} max={9} value={5}'),
    fixed: soundSlider,
    message:
      '7:9 the name of `Slider` cannot be "longest-delay" — Write `name="delta"`, its name in cells, which begins with a lower-case letter.',
  },
  {
    name: "a name that JavaScript reserves",
    broken: slider('name="delete" label="Delay" min={1} max={9} value={5}'),
    fixed: soundSlider,
    message:
      '7:9 the name of `Slider` cannot be "delete" — Choose another name: this one is reserved in cells.',
  },
  {
    name: "a computed value",
    broken: slider('name="delta" label="Delay" min={1} max={9} value={4 + 1}'),
    fixed: soundSlider,
    message:
      "7:52 the value of `value` is computed — Write a number, a text, `true`, `false` or a list of these in the braces: `value={1}`.",
  },
  {
    name: "an input inside a line of text",
    broken: `Choose ${soundSlider} here.`,
    fixed: soundSlider,
    message: "7:8 `Slider` cannot be inside a line of text — Put a blank line before it and after it.",
  },
  {
    name: "an input with content",
    broken: soundSlider.replace(" />", ">Delay</Slider>"),
    fixed: soundSlider,
    message: "7:1 `Slider` cannot have any content — Close its tag with `/>`.",
  },
  {
    name: "the same name twice",
    broken: soundSlider + "\n\n" + soundSlider,
    fixed: soundSlider,
    message:
      "9:9 the name `delta` is already taken by the input on line 7 — Rename one of them: each name in a lesson has one definition.",
  },
  {
    name: "a name that a cell also defines",
    broken: soundSlider + "\n\n```ts cell id=run\nconst delta = 1;\n```",
    fixed: soundSlider,
    message:
      "7:9 cell `run` also defines `delta` — Rename one of them: each name in a lesson has one definition.",
  },
  {
    name: "options in one text",
    broken: '<Choice name="quorum" label="Wait for" options="majority, all" value="all" />',
    fixed: '<Choice name="quorum" label="Wait for" options={["majority", "all"]} value="all" />',
    message:
      '7:40 the options of `Choice` cannot be "majority, all" — Write `options={["majority", "all"]}`, a list of texts.',
  },
  {
    name: "a choice that is not an option",
    broken: '<Choice name="quorum" label="Wait for" options={["majority", "all"]} value="most" />',
    fixed: '<Choice name="quorum" label="Wait for" options={["majority", "all"]} value="all" />',
    message: '7:70 the value of `Choice` cannot be "most" — Write one of "majority", "all".',
  },
  {
    name: "a truth value in quotes",
    broken: '<Toggle name="fast" label="Fast" value="true" />',
    fixed: '<Toggle name="fast" label="Fast" value={true} />',
    message: '7:34 the value of `Toggle` cannot be "true" — Write `value={true}` or `value={false}`.',
  },
];
