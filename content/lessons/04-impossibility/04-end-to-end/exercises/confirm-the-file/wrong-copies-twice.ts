/** Any copy in memory can be damaged, and the disk then stores the damage faithfully. Which checksum describes the file as A has it? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  if (ofFile(packet) !== checksum) return "send it again";
  let buffer = await memory.copy(packet);
  if (buffer !== packet) buffer = await memory.copy(packet);
  const sectorChecksum = ofFile(buffer);
  await disk.write(buffer);
  while (ofFile(disk.read()) !== sectorChecksum) {
    await disk.write(buffer);
  }
  return "copied";
}
