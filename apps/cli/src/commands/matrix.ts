import { type MatrixCommand, printMatrix } from "@lightcone/authoring/commands";
import { command, noMore, onCourse } from "../command.ts";
import { flag } from "../parse-options.ts";

export const matrix = command({
  name: "matrix",
  about:
    "Agreement protocols. The matrix shows which protocol works in which system model, at its bound and with one node fewer.",
  usage: { matrix: "prints the recorded matrix" },
  options: { record: flag("computes it again, which takes some minutes") },
  read({ positionals, values }): MatrixCommand {
    noMore(positionals);
    return { name: "matrix", isRecord: values.record === true };
  },
  run: (request, call) =>
    onCourse(call, { folder: call.installation.course }, (context) => printMatrix(request, context)),
});
