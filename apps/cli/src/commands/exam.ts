import { type ExamCommand, writeExam } from "@lightcone/authoring/commands";
import { command, onCourse } from "../command.ts";
import { flag, text, texts } from "../parse-options.ts";
import { refuseEmpty } from "./grade.ts";

export const exam = command({
  name: "exam",
  usage: {
    exam: "lists the drills, quizzes and written problems",
    "exam NAME=POINTS...": "writes a printable exam and its key",
  },
  options: {
    title: text("TEXT", "the heading (default Exam)"),
    instructions: text("TEXT", "a paragraph below it"),
    variants: text("NUMBER", "the number of different sheets (default 2)"),
    redraw: texts(
      "QUESTION",
      "gives one question of one sheet, such as B3, another variant; repeat it for more",
    ),
    out: text("FOLDER", "a private folder for this exam (default exam)"),
    seeds: text("SECRET", "the seed (default: the folder's, or a random one)"),
    replace: flag("overwrites a different exam in the folder"),
  },
  choosesCourse: true,
  read({ positionals, values }): ExamCommand {
    refuseEmpty({ ...values, seeds: values.seeds?.trim() });
    const { title = "Exam", instructions, out = "exam", seeds, replace = false } = values;
    const variants = Number(values.variants ?? 2);
    if (!Number.isInteger(variants) || variants < 1 || variants > 26)
      throw new Error(`--variants must be a whole number from 1 to 26, but it is "${values.variants}".`);
    if (positionals.length === 0 && Object.keys(values).length > 0)
      throw new Error("The questions are missing. To list them, write lightcone exam without options.");
    return {
      name: "exam",
      questions: positionals.map(readQuestion),
      title,
      instructions,
      variants,
      redraws: values.redraw?.map((written) => readRedraw(written, variants, positionals.length)),
      out,
      seeds,
      replace,
    };
  },
  run: (request, call) => onCourse(call, { worksAnywhere: true }, (context) => writeExam(request, context)),
});

function readQuestion(written: string) {
  const [, name, points] = /^(.+)=(\d{1,4}(?:\.\d\d?)?)$/.exec(written) ?? [];
  if (name === undefined || Number(points) === 0)
    throw new Error(
      `"${written}" needs points above 0, with at most two decimals: write ${written.split("=")[0] || "NAME"}=2.5, for example.`,
    );
  return { name, points: Number(points) };
}

function readRedraw(written: string, sheets: number, questions: number) {
  const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, sheets);
  const [, letter = "", number] = /^([A-Z])([1-9]\d*)$/.exec(written.toUpperCase()) ?? [];
  if (!letters.includes(letter) || Number(number) > questions)
    throw new Error(
      `--redraw needs the letter of a sheet and the number of a question, from A1 to ${letters.at(-1)}${questions}, but it is "${written}".`,
    );
  return { sheet: letters.indexOf(letter), place: Number(number) - 1 };
}
