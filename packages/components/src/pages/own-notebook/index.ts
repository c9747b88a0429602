export { EmbeddedNotebook } from "./embedded-notebook.tsx";
export { NotebookPage, type NotebookPageProps } from "./notebook-page.tsx";
