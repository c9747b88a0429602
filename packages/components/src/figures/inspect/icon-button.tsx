const paths = {
  earlier: "M10 3.5 L5.5 8 L10 12.5",
  later: "M6 3.5 L10.5 8 L6 12.5",
  in: "M3 8 H13 M8 3 V13",
  out: "M3 8 H13",
} as const;

export type IconButtonProps = {
  readonly label: string;
  readonly icon: keyof typeof paths;
  readonly isDisabled?: boolean;
  readonly onClick: () => void;
};

/**
 * A button with an icon. It uses `aria-disabled`, not `disabled`, so that it keeps the focus of a reader who steps to the
 * end of the run by keyboard.
 */
export const IconButton = ({ label, icon, isDisabled = false, onClick }: IconButtonProps) => (
  <button
    type="button"
    className="lc-icon-button"
    aria-label={label}
    title={label}
    aria-disabled={isDisabled}
    onClick={() => {
      if (!isDisabled) onClick();
    }}
  >
    <svg className={`lc-icon lc-icon-${icon}`} viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
      <path d={paths[icon]} />
    </svg>
  </button>
);
