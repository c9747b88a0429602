async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  if (ofFile(packet) !== checksum) return "send it again";
  while (disk.read() !== packet) await disk.write(await memory.copy(packet));
  return "copied";
}
