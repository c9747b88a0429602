/** A cut link loses every copy. */
async function onRead(server: Server) {
  return server.address;
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  server.sendCopy(address);
  server.sendCopy(address);
  return "saved";
}
