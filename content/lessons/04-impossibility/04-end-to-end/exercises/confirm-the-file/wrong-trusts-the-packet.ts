/** The packet may be damaged before B sees it. What else has A sent? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  const buffer = await memory.copy(packet);
  await disk.write(buffer);
  return disk.read() === packet ? "copied" : "send it again";
}
