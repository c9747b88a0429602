async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  const buffer = await memory.copy(packet);
  await disk.write(buffer);
  if (ofFile(disk.read()) !== checksum) return "send it again";
  return "copied";
}
