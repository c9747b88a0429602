/** After the timeout, B still doesn't know whether Ann has moved. */
async function onRead(server: Server) {
  const answer = await server.askOther(100);
  if (answer === null) return server.address;
  return answer;
}

async function onWrite(server: Server, address: string) {
  server.address = address;
  server.sendCopy(address);
  return "saved";
}
