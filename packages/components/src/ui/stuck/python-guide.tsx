import { useNotebook } from "../page/context.ts";

/** A link to the guide to TypeScript, which every course has. */
export function PythonGuide({ className }: { readonly className?: string }) {
  const { docs } = useNotebook(null).project.entryPoints;
  return (
    <a
      className={className}
      href={`${docs}typescript/`}
      target="_blank"
      title="Opens a short guide to TypeScript in a new tab"
    >
      Coming from Python?
    </a>
  );
}
