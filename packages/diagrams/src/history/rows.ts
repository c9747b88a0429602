import type { Operation } from "@lightcone/histories";

/**
 * Gives each client a row, and more rows if its operations overlap. Each operation goes into the first free row of its
 * client. Operations that `collide` need different rows too.
 */
export function rowsOf(
  operations: readonly Operation[],
  collide?: (earlier: Operation, later: Operation) => boolean,
) {
  const clients = [...new Set(operations.map(({ client }) => client))];
  const numbers = new Map(clients.map((client, i) => [client, i]));
  const rows: Operation[][][] = clients.map(() => [[]]);
  const isFree = (row: readonly Operation[], next: Operation) => {
    const last = row.at(-1);
    // An operation without a response blocks its row: the client does not wait for it, so later operations may overlap
    // it.
    return (
      last === undefined || (last.returned !== null && last.returned < next.invoked && !collide?.(last, next))
    );
  };
  for (const operation of operations) {
    const own = rows[numbers.get(operation.client)!]!;
    const free = own.find((row) => isFree(row, operation));
    if (free === undefined) own.push([operation]);
    else free.push(operation);
  }
  const all = rows.flat();
  const rowOf = new Map(all.flatMap((row, number) => row.map(({ index }) => [index, number] as const)));
  const first = rows.map((_, client) => rows.slice(0, client).reduce((sum, own) => sum + own.length, 0));
  return {
    clients,
    count: all.length,
    clientOf: ({ client }: Operation): number => numbers.get(client)!,
    rowOf: ({ index }: Operation): number => rowOf.get(index)!,
    firstRow: (client: number): number => first[client]!,
  };
}
