import { workMessages } from "@lightcone/base";
import { useRef, useState, type ReactNode } from "react";
import { useIsHydrated } from "../../ui/hydration.ts";
import type { SavedWork } from "../../session/saved-work.ts";
import { useMessages } from "../../ui/page/language.tsx";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";
import { NotLoaded } from "../../ui/not-loaded.tsx";
import { exportWork } from "./export-work.ts";

type Props = {
  readonly savedWork: Pick<SavedWork, "everything" | "placed" | "change">;
  /** Other buttons of the same row. */
  readonly children?: ReactNode;
};

/** The export and the import of all saved work. */
export function WorkTransfer({ savedWork, children }: Props) {
  const t = useMessages(workMessages);
  const isAlive = useIsHydrated();
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const form = useLoaded(file !== null, () => import("./import-form.tsx"));
  return (
    <>
      <div className="lc-choices">
        <button
          type="button"
          className="lc-button"
          disabled={!isAlive}
          onClick={() => void exportWork(savedWork.everything)}
        >
          {t.node("exportAll")}
        </button>
        <button
          type="button"
          className="lc-button"
          disabled={!isAlive}
          onClick={() => input.current!.click()}
        >
          {t.node("importWork")}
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
      {form === "failed" && <NotLoaded />}
      {file !== null && isLoaded(form) && (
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
