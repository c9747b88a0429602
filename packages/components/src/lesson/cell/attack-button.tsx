import { type AttackOptions, useAttack } from "./use-attack.ts";

export const attackLabel = "Attack my code";

/** Appears if a game uses the cell. */
export function AttackButton({ id, ...options }: AttackOptions & { readonly id: string }) {
  const attack = useAttack(id, options);
  return (
    attack && (
      <button type="button" className="lc-button lc-attack" onClick={attack.start}>
        {attackLabel}
      </button>
    )
  );
}
