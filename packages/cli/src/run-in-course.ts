import type { Command } from "./commands.ts";
import type { InCourse } from "./surroundings.ts";

export type CourseCommand = Exclude<
  Command,
  { name: "check-history" | "test" | "node" | "sweep" | "merge" | "new-course" | "add-course" }
>;

/** Runs a command on one course, and returns its exit status. */
export async function runInCourse(command: CourseCommand, here: InCourse): Promise<number> {
  const options = { ...here, cache: here.cache ?? undefined };
  switch (command.name) {
    case "show":
      return (await import("./site/show.ts")).show(command, here);
    case "build":
      return (await import("./site/build.ts")).build(command, here);
    case "start":
      return (await import("./site/start.ts")).start(command, here);
    case "dev":
      return (await import("./dev/dev.ts")).dev(command, here);
    case "new-lesson":
      return (await import("./new/new-lesson.ts")).newLesson(command, here);
    case "copy":
      return (await import("./new/copy.ts")).copy(command, here);
    case "import":
      return (await import("./import/import-notes.ts")).importNotes(command, here);
    case "new-lab":
      return (await import("./new/new-lab.ts")).newLab(command, here);
    case "new-exercise":
      return (await import("./new/new-exercise.ts")).newExercise(command, here);
    case "lab":
      return (await import("./lab/run-lab.ts")).runLab(command, here);
    case "matrix":
      return (await import("@lightcone/authoring/matrix/matrix-command")).printMatrix(
        command,
        here.course,
        here.print,
      );
    case "reproduce":
      return (await import("@lightcone/authoring/reproduce/reproduce")).reproduce(command, options);
    case "receipt":
      return (await import("@lightcone/authoring/exercises/receipt")).checkReceipt(command.path, options);
    case "grade":
      return (await import("@lightcone/authoring/grade/grade")).grade(command, options);
    case "gradescope":
      return (await import("@lightcone/authoring/grade/gradescope")).writeAutograder(command, options);
    case "check":
    case "record":
      return (await import("@lightcone/authoring/check-or-record")).checkOrRecord(command, options);
  }
}
