import type { LessonInput } from "@lightcone/mdx";
import { Choice, Editors, SeedStepper, Slider, Toggle } from "../../ui/inputs/inputs.tsx";

const controls = { slider: Slider, choice: Choice, toggle: Toggle, seed: SeedStepper, editors: Editors };

export function InputControl({ input: { kind, name } }: { readonly input: LessonInput }) {
  const Control = controls[kind];
  return <Control name={name} />;
}
