import { type ComponentProps, useContext } from "react";
import { AskRunContext } from "../context.ts";
import { RequestedRun, type RunRequest } from "../debug/requested-run.tsx";
import { OpenRunContext } from "./parts.ts";

/** Null if the figure has no runs that the page can open. */
export function useOpening() {
  const opening = useContext(OpenRunContext);
  return useContext(AskRunContext) === null ? null : opening;
}

export function OpenButton({
  request,
  ...button
}: ComponentProps<"button"> & { readonly request: RunRequest }) {
  const opening = useOpening();
  return (
    opening && (
      <button type="button" className="lc-button" onClick={() => opening.open(request)} {...button} />
    )
  );
}

/** The run that the reader has opened. */
export function OpenedRun(
  props: Pick<ComponentProps<typeof RequestedRun>, "result" | "says"> & { readonly request?: RunRequest },
) {
  const opening = useOpening();
  return (
    opening?.request && (
      <RequestedRun request={opening.request} onClose={() => opening.open(undefined)} {...props} />
    )
  );
}
