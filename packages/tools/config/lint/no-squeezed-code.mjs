import { defineRule } from "@oxlint/plugins";

/** Rejects idioms that save a line and cost the reader more. */
export const noSqueezedCode = defineRule({
  create: (context) => ({
    VariableDeclarator({ id, init }) {
      if (id.type !== "ArrayPattern" || init?.type !== "ArrayExpression") return;
      if (!init.elements.some((element) => element?.type === "SpreadElement"))
        context.report({ node: init, message: "Write one declaration for each variable." });
    },
    SequenceExpression(node) {
      if (node.parent.type !== "ForStatement")
        context.report({ node, message: "Write two statements instead of the comma operator." });
    },
  }),
});
