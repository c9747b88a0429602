/** While the link is cut, A turns Ann away. */
async function onRead(server: Server) {
  return server.address;
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  const isConfirmed = await server.sendCopy(address, 100);
  if (!isConfirmed) throw new Error("B is silent");
  return "saved";
}
