import { useRef, useState, type ReactNode } from "react";
import { useIsHydrated } from "../../ui/hydration.ts";
import type { SavedWork } from "../../session/saved-work.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { words } from "../../ui/words.ts";

type Props = {
  readonly savedWork: Pick<SavedWork, "everything" | "placed" | "change">;
  /** Why the last download failed. */
  readonly trouble: string | null;
  readonly onExport: () => void;
  /** Other buttons of the same row. */
  readonly children?: ReactNode;
};

/** The export and the import of all saved work. */
export function WorkTransfer({ savedWork, trouble, onExport, children }: Props) {
  const isAlive = useIsHydrated();
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const form = useLoaded(file !== null, () => import("./import-form.tsx"));
  return (
    <>
      <div className="lc-choices">
        <button type="button" className="lc-button" disabled={!isAlive} onClick={onExport}>
          {words.exportAll}
        </button>
        <button
          type="button"
          className="lc-button"
          disabled={!isAlive}
          onClick={() => input.current!.click()}
        >
          {words.importWork}
        </button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          hidden
          onChange={({ currentTarget }) => {
            setFile(currentTarget.files?.[0] ?? null);
            currentTarget.value = ""; // the same file may be chosen again
          }}
        />
        {children}
      </div>
      <p role="status">{form === "failed" ? words.notLoaded : trouble}</p>
      {file !== null && form !== null && form !== "failed" && (
        <form.ImportForm
          key={`${file.name} ${file.lastModified}`}
          file={file}
          everything={savedWork.everything}
          placed={savedWork.placed}
          change={savedWork.change}
          onClose={() => setFile(null)}
        />
      )}
    </>
  );
}
