// B runs this for each packet, which holds the whole file.
// `checksum` is A's `ofFile(file)`, and always arrives intact.
// The network, `memory.copy` and `disk.write` can each flip a bit.
// The disk writes only a buffer that `memory.copy` has returned.
// B answers either "copied" or "send it again".
async function receive(
  packet: string,
  checksum: number,
  { memory, disk }: Hardware,
) {
  if (ofFile(packet) !== checksum) return "send it again";
  const buffer = await memory.copy(packet);
  const sectorChecksum = ofFile(buffer);
  await disk.write(buffer);
  while (ofFile(disk.read()) !== sectorChecksum) {
    await disk.write(buffer);
  }
  if (ofFile(disk.read()) !== checksum) return "send it again";
  return "copied";
}
