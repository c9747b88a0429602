/**
 * Published rows stay in your outbox, so a waiting row can have any number of them before it. Does `nextId` still
 * find it?
 */
type Outbox = {
  rows: readonly { id: number; sent: boolean }[];
  cursor: number;
};

function nextId(outbox: Outbox): number | null {
  for (const row of outbox.rows.slice(0, 1_000)) {
    if (!row.sent) return row.id;
  }
  return null;
}

function beforePublishing(outbox: Outbox, id: number): Outbox {
  return outbox;
}

function afterConfirmation(outbox: Outbox, id: number): Outbox {
  const rows = outbox.rows.map((row) => (row.id === id ? { ...row, sent: true } : row));
  return { ...outbox, rows };
}
