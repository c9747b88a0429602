import { useEffect, useEffectEvent, useState } from "react";

/** Accepts files that are dropped anywhere on the page. The result says whether the reader is dragging some. */
export function useDroppedFiles(onFiles: (files: readonly File[]) => void): boolean {
  const [isDragging, setDragging] = useState(false);
  const accept = useEffectEvent(onFiles);
  useEffect(() => {
    const listening = new AbortController();
    /** Dragged text keeps its usual behavior, so that it can be dropped into a field. */
    const on = (type: "dragover" | "dragleave" | "drop", act: (event: DragEvent) => void) =>
      addEventListener(
        type,
        (event) => {
          if (!event.dataTransfer?.types.includes("Files")) return;
          event.preventDefault();
          setDragging(type === "dragover" || (type === "dragleave" && event.relatedTarget !== null));
          act(event);
        },
        { signal: listening.signal },
      );
    on("dragover", ({ dataTransfer }) => (dataTransfer!.dropEffect = "copy"));
    on("dragleave", () => {});
    on("drop", ({ dataTransfer }) => accept([...dataTransfer!.files]));
    return () => listening.abort();
  }, []);
  return isDragging;
}
