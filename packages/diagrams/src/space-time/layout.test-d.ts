/** Programs make layouts without `t`, and call the `t` of a layout that they got from us. */
import { draw, type layOut, roleLabelOf } from "../parts.ts";
import { layoutWording } from "./layout.ts";

declare const layout: ReturnType<typeof layOut>;
const { t, ...withoutWording } = layout;

draw(withoutWording, {});
t("crashLabel") satisfies string;
t("term", { number: 2 }) satisfies string;
t.parts<number>("term", { number: 2 }) satisfies (string | number)[];
t.mark().lang satisfies string;
t.isMissing("term") satisfies boolean;
roleLabelOf({ term: 2 }, t);

// @ts-expect-error: our own code has typed keys
layoutWording(layout)("noSuchKey");
// @ts-expect-error: and typed placeholders
layoutWording(layout)("term", { count: 2 });
