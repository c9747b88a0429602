import { type Execution, lettersAt, requestIn, requestsOf } from "@lightcone/diagrams/executions";

export type FollowProps = {
  readonly execution: Execution;
  /** The id of the request whose path is shown; null if everything is. */
  readonly followed: string | null;
  readonly onFollow: (request: string | null) => void;
};

/** Offers to follow the request that an event receives, sends or answers. */
export function FollowButton({
  execution,
  event,
  followed,
  onFollow,
}: FollowProps & { readonly event: number }) {
  const { received, sent } = lettersAt(execution, event);
  const [request] = [...(received === null ? [] : [received]), ...sent].flatMap(
    (one) => requestIn(execution, one) ?? [],
  );
  if (request === undefined) return null;
  const isFollowed = request === followed;
  return (
    <label>
      <input type="checkbox" checked={isFollowed} onChange={() => onFollow(isFollowed ? null : request)} />{" "}
      Follow this request
    </label>
  );
}

/** Chooses among all requests of a run. */
export function RequestChoice({ execution, followed, onFollow }: FollowProps) {
  const requests = [...requestsOf(execution).values()];
  if (requests.length === 0) return null;
  return (
    <select
      aria-label="Follow a request"
      value={followed ?? ""}
      onChange={({ target }) => onFollow(target.value || null)}
    >
      <option value="">All requests</option>
      {requests.map(({ id, label }) => (
        <option key={id} value={id}>
          {label}
        </option>
      ))}
    </select>
  );
}

/** Says that the picture shows only one request. */
export function Followed({ execution, followed, onFollow }: FollowProps) {
  const request = followed === null ? undefined : requestsOf(execution).get(followed);
  if (request === undefined) return null;
  return (
    <div className="lc-debug-row">
      <p>Only the path of request {request.label} is drawn.</p>
      <button type="button" className="lc-button" onClick={() => onFollow(null)}>
        Show all events
      </button>
    </div>
  );
}
