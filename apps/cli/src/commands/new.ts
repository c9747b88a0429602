import { command, noMore, onCourse, useQuotes } from "../command.ts";

type NewCommand =
  | { readonly kind: "folder"; readonly folder: string }
  | { readonly kind: "course" | "lesson" | "lab"; readonly title: string }
  | { readonly kind: "exercise" | "drill"; readonly lesson: string; readonly title: string };

export const create = command({
  name: "new",
  usage: {
    "new FOLDER": "creates a course",
    "new course NAME": "adds a course to a site with several courses, or begins one here",
    "new lesson NAME": "adds a lesson to the course",
    "new exercise LESSON NAME": "adds an exercise to a lesson",
    "new drill LESSON NAME": "adds a drill to a lesson",
    "new lab NAME": "adds a lab to the course",
  },
  options: {},
  choosesCourse: true,
  read({ positionals: [first, ...names] }): NewCommand {
    if (first === undefined)
      throw new Error("The name is missing: write new FOLDER, new lesson NAME or new exercise LESSON NAME.");
    if (first === "exercise" || first === "drill") {
      const [lesson, ...title] = names;
      if (lesson === undefined || title.length === 0)
        throw new Error(`The name is missing: write new ${first} LESSON NAME, with the slug of the lesson.`);
      return { kind: first, lesson, title: title.join(" ") };
    }
    if ((first === "course" || first === "lesson" || first === "lab") && names.length > 0)
      return { kind: first, title: names.join(" ") };
    if (first === "lesson") throw new Error("The name is missing: write new lesson NAME.");
    noMore(names, useQuotes);
    return { kind: "folder", folder: first };
  },
  async run(request, call) {
    switch (request.kind) {
      case "folder": {
        const { findCourse } = await import("@lightcone/authoring/course");
        if (request.folder !== "lab" || findCourse(call.cwd) === null)
          return (await import("../new/new-course.ts")).newCourse(request, call);
        call.print("The name is missing: write new lab NAME.\n");
        return 2;
      }
      case "course":
        return (await import("../new/add-course.ts")).addCourse(request, call);
      case "lesson":
        return onCourse(call, { refreshesEditor: true }, async (context) =>
          (await import("../new/new-lesson.ts")).newLesson(request, context),
        );
      case "lab":
        return onCourse(call, { refreshesEditor: true }, async (context) =>
          (await import("../new/new-lab.ts")).newLab(request, context),
        );
      case "drill":
      case "exercise":
        return onCourse(call, { slugs: [request.lesson], refreshesEditor: true }, async (context) =>
          (await import("../new/new-exercise.ts")).newExercise(request, context),
        );
    }
  },
});
