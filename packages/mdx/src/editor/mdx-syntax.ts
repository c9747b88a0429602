import remarkFrontmatter from "remark-frontmatter";
import remarkGfm from "remark-gfm";
import remarkMath from "remark-math";
import type { Processor } from "unified";

/** The syntax that lessons add to MDX, for its language server, which accepts no presets. The build makes one file of it, which a course gets. */
export default function lessonSyntax(this: Processor): void {
  this.use([remarkFrontmatter, remarkGfm, remarkMath]);
}
