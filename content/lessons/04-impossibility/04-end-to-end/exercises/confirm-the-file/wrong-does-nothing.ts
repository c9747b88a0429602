/** No bit flips here, and A still gets no confirmation. When may B say that the file is copied? */
async function receive(packet: string, checksum: number, { memory, disk }: Hardware) {
  return "send it again";
}
