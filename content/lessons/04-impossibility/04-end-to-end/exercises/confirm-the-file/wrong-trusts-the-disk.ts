/** Any write can damage a good buffer. Does B look at what is on the disk after its last write? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  const buffer = await memory.copy(packet);
  if (ofFile(buffer) !== checksum) return "send it again";
  await disk.write(buffer);
  return "copied";
}
