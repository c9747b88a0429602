/** A wipes its disk when it hears the answer. Has B waited until the file is written? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  if (ofFile(packet) !== checksum) return "send it again";
  return "copied";
}
