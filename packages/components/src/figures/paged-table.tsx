import { useState } from "react";

/** The number of rows on the page at once. */
export const rowsAtOnce = 100;

export type Row = { readonly key: number; readonly cells: readonly string[] };

export type PagedTableProps = {
  /** A name for the rows, such as "Events". */
  readonly label: string;
  readonly columns: readonly string[];
  readonly count: number;
  readonly rowsFrom: (from: number, count: number) => readonly Row[];
  /** False in the served page: without scripts, only the first rows can be read. */
  readonly isLive: boolean;
};

/** A table with pages if it is long. */
export function PagedTable({ label, columns, count, rowsFrom, isLive }: PagedTableProps) {
  const [chosen, setChosen] = useState(0);
  const from = chosen < count ? chosen : 0;
  return (
    <>
      <div className="lc-table" role="group" aria-label={label} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rowsFrom(from, rowsAtOnce).map(({ key, cells }) => (
              <tr key={key}>
                {cells.map((cell, place) => (
                  <td key={place}>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {count > rowsAtOnce && (
        <p className="lc-pages">
          <span role="status">
            {label} {inWords(from + 1)} to {inWords(Math.min(from + rowsAtOnce, count))} of {inWords(count)}
          </span>
          {isLive && <PageButtons from={from} count={count} onPage={setChosen} />}
        </p>
      )}
    </>
  );
}

const inWords = (count: number) => count.toLocaleString("en-US");

type PageButtonsProps = {
  readonly from: number;
  readonly count: number;
  readonly onPage: (from: number) => void;
};

function PageButtons({ from, count, onPage }: PageButtonsProps) {
  const last = Math.floor((count - 1) / rowsAtOnce) * rowsAtOnce;
  const pages = [
    ["First", 0],
    ["Previous", from - rowsAtOnce],
    ["Next", from + rowsAtOnce],
    ["Last", last],
  ] as const;
  return pages.map(([label, to]) => {
    const isDisabled = to === from || to < 0 || to > last;
    return (
      <button
        key={label}
        type="button"
        className="lc-button"
        aria-disabled={isDisabled}
        onClick={() => {
          if (!isDisabled) onPage(to);
        }}
      >
        {label}
      </button>
    );
  });
}
