/** A refusal is never wrong, but it is not an answer. */
async function onRead(server: Server) {
  throw new Error("not sure");
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  server.sendCopy(address);
  return "saved";
}
