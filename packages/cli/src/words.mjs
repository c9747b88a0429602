// @ts-check
import { help } from "./help.mjs";

/** A call of the `course` command as this repository writes it, also of its commands with an own script. */
const call = /npm run (?:-s )?(?:course -- |(?=(?:reproduce|matrix)\b))/g;

/**
 * A message of the `course` command in the words of `lightcone`, which has the same commands.
 *
 * @param {string} text
 * @param {string} name The command as the reader types it.
 */
export const inWordsOf = (text, name = "npx lightcone") =>
  text.replace(call, `${name} `).replace(/(lightcone (?:reproduce|matrix)) --(?= )/g, "$1");

/** The column of the explanations in the help of `course`. */
const column = 51;

/** The end of that help, about commands that few authors need. */
const more = help
  .slice(help.indexOf("Published results."))
  .split("\n")
  .map((line) => {
    if (!line.startsWith("  npm run")) return line;
    return inWordsOf(line.slice(0, column).trimEnd(), "lightcone").padEnd(column) + line.slice(column);
  })
  .join("\n");

export const lightconeHelp = `Writes, checks and publishes courses whose code runs in the page.

  lightcone                              shows the course on distributed systems that comes with Lightcone
  lightcone new FOLDER                   creates a course
  lightcone new course NAME              adds a course to a site with several courses, or begins one here
  lightcone new lesson NAME              adds a lesson to the course
  lightcone new exercise LESSON NAME     adds an exercise to a lesson
  lightcone dev                          shows the course while you write it
  lightcone check                        checks all lessons
  lightcone record                       runs all lessons, and records the outputs of their cells
  lightcone build                        writes the site of the course to the folder "out"
  lightcone start                        shows the site in that folder
  lightcone receipt FILE                 judges the answer in the receipt of an exercise again
  lightcone grade FOLDER                 judges all receipts in a folder, and prints a table (CSV)
  lightcone help                         shows this text

  --port NUMBER     the first port to try (lightcone, dev and start; default 4321)
  --out FOLDER      another folder than "out" (build and start), or the file for the table (grade)
  --base /PATH      the folder of the host under which the site will be served (build)
  --origin ADDRESS  the address of the host, such as https://example.org, for search engines and previews (build)
  --no-compress     leaves out the Brotli and gzip copies, for hosts that compress by themselves (build)
  --course NAME     only this course of a site with several courses
  --lesson SLUG     only this lesson (check and record)
  --lessons         only the lessons (check and record)
  --claims          only the claims (check and record)
  --claim MODEL     only the claims of this model, or one claim by its id (check and record)
  --again           computes everything, even if nothing has changed since it was recorded (check and record)
  --quick           judges only some answers to exercises that have changed (check)

The exit status is 0 if everything is right, 1 if there are problems, and 2 if the arguments are wrong or a file is
unreadable.

${more}`;
