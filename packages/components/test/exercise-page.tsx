/**
 * An exercise whose task is higher than the window, and whose test fails, and a quiz. In a lesson named "long", the answer is
 * long, and in one named "easy", it passes. One whose name begins with "steps" has a second step.
 */
import { translationFor } from "@lightcone/mdx/catalog";
import { Exercise, Notebook, Quiz } from "../src/index.ts";
import { TranslationProvider } from "../src/ui/page/language.tsx";
import { showPage } from "./show-page.tsx";

const judgment = { findings: [{ id: "even", check: "It is even", passes: false, says: "It is odd." }] };

const exercise = {
  id: "double",
  title: "Twice",
  seed: 1,
  budget: 100,
  position: 0,
  usedBy: [],
  start: "const double = (n) => n;\nconsole.log(double(3));",
  test: `double; (${JSON.stringify({ picture: { type: "judgment", data: judgment } })});`,
  solution: "const double = (n) => 2 * n;",
  hintsHtml: ["Multiply."],
  wrong: [],
};

const longExercise = { ...exercise, start: "// A comment\n".repeat(40) + exercise.start };

const success = { passes: true, findings: [{ id: "even", check: "It is even", passes: true }] };
const easyExercise = {
  ...exercise,
  test: `double; (${JSON.stringify({ picture: { type: "judgment", data: success } })});`,
};
const variants = { long: longExercise, easy: easyExercise };

const nextStep = { ...exercise, id: "again", title: "Again", previousStep: "double" };

const question = {
  id: "even",
  kind: "single",
  cell: null,
  range: null,
  askHtml: "Which is even?",
  whyHtml: "",
  options: ["1", "2", "3"].map((label) => ({
    label,
    labelHtml: label,
    isRight: label === "2",
    whyHtml: `About ${label}`,
  })),
};

const translations = {
  german: translationFor("de"),
  spanish: translationFor("es"),
  partial: translationFor("fr", { fr: { verdict: { beforeFailures: "Pas encore :" } } }),
};

showPage("twice", (slug) => (
  <TranslationProvider translation={translations[slug]}>
    <Notebook
      lesson={{
        slug,
        cells: [],
        exercises: slug.startsWith("steps") ? [exercise, nextStep] : [variants[slug] ?? exercise],
        questions: [question],
      }}
      urls={{ sandbox: "/sandbox.html", entryPoints: "/doors.json" }}
    >
      <Exercise id="double">{"Double a number. ".repeat(200)}</Exercise>
      {slug.startsWith("steps") && <Exercise id="again">Double it again.</Exercise>}
      <Quiz id="even" />
    </Notebook>
  </TranslationProvider>
));
