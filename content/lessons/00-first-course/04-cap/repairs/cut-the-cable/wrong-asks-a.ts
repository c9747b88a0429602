/** While the link is cut, Bob gets no answer. */
async function onRead(server: Server) {
  return await server.askOther();
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  server.sendCopy(address);
  return "saved";
}
