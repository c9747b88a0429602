/** A understands only two answers, "copied" and "send it again". Does every path through your code return one of them? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  if (ofFile(packet) !== checksum) return "send it again";
  const buffer = await memory.copy(packet);
  const sectorChecksum = ofFile(buffer);
  await disk.write(buffer);
  while (ofFile(disk.read()) !== sectorChecksum) {
    await disk.write(buffer);
  }
  return ofFile(disk.read()) === checksum ? "copied" : "failed";
}
