import { checkReceipt, type ReceiptCommand } from "@lightcone/authoring/commands";
import { command, noMore, onCourse } from "../command.ts";

export const receipt = command({
  name: "receipt",
  usage: { "receipt FILE": "judges the answer in the receipt of an exercise again" },
  options: {},
  choosesCourse: true,
  notes:
    "The exit status is 0 if the answer passes with the same verdict, 1 if it does not, and 2 if the file is not a receipt of this course. For the receipt of an assignment, use grade.",
  read({ positionals: [path, ...more] }): ReceiptCommand {
    if (path === undefined) throw new Error("The file is missing: write receipt FILE.");
    noMore(more, ": the command judges one receipt.");
    return { name: "receipt", path };
  },
  run: (request, call) =>
    onCourse(call, { receipts: request, worksAnywhere: true }, (context) => checkReceipt(request, context)),
});
