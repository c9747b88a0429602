/** After the disk has flipped a bit, the next copy in memory can be damaged too. What do you compare the disk with in the end? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  let buffer = await memory.copy(packet);
  if (ofFile(buffer) !== checksum) return "send it again";
  await disk.write(buffer);
  while (disk.read() !== buffer) {
    buffer = await memory.copy(packet);
    await disk.write(buffer);
  }
  return "copied";
}
