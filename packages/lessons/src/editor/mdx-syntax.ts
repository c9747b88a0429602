/** The syntax that lessons add to MDX, as a preset for its language server. The build makes one file of it, which a course gets. */
import remarkFrontmatter from "remark-frontmatter";
import remarkGfm from "remark-gfm";
import remarkMath from "remark-math";

export default { plugins: [remarkFrontmatter, remarkGfm, remarkMath] };
