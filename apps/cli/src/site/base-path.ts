/**
 * A base path as browsers send it. Throws an error that names the setting if the path is invalid.
 * @param setting Such as `--base`.
 */
export function readBasePath(given: string, setting: string) {
  const path = given.replace(/\/+$/, "");
  if (/^(\/(?!\.\.?(\/|$))[^/\s?#"'<>&*\\`]+)*$/.test(path))
    return path && new URL(path, "http://host").pathname;
  const hint = /^[a-z]:[\\/]/i.test(given)
    ? " Git Bash turns /course into a Windows path: write MSYS_NO_PATHCONV=1 before the command."
    : "";
  throw new Error(`${setting} must be like /course, but it is "${given}".${hint}`);
}
