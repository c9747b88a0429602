/** B notices the damage, but never gets past it. If it tries again with data that is already damaged, where should a good copy come from? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  if (ofFile(packet) !== checksum) return "send it again";
  const buffer = await memory.copy(packet);
  while (ofFile(disk.read()) !== checksum) await disk.write(buffer);
  return "copied";
}
