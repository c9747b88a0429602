/** While the link is cut, Ann gets no answer. */
async function onRead(server: Server) {
  return server.address;
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  await server.sendCopy(address);
  return "saved";
}
