// Gives each connection of the SMTP library the certificate that suits its client. The library has no option for that.
import type { Socket } from "node:net";
import type { SMTPServer } from "smtp-server";
import { chooseContext, type HandshakeParts } from "#runtime/network/tls.ts";

/** Serves both STARTTLS and, for a server with the option `secure`, TLS from the first byte. */
export function useCertificates(server: SMTPServer, parts: HandshakeParts): void {
  // The library reads its default context in the same turn of the event loop, so no other connection can change
  // it in between.
  const withContext = (socket: Socket, startTls: () => void): void =>
    chooseContext(socket, parts, (context) => {
      server.secureContext.set("*", context);
      startTls();
    });
  // Without this, the library would read its default context again once it has the host's name.
  server._resolveSNI = (_name, done) => done(null);
  const encrypt = server._upgrade.bind(server);
  server._upgrade = (socket, done) => withContext(socket, () => encrypt(socket, done));
  const connect = server.connect.bind(server);
  server.connect = (socket, options) => {
    connect(socket, options);
    const connection = [...server.connections].find((each) => each._socket === socket);
    if (!connection) return;
    const upgrade = connection.upgrade.bind(connection);
    connection.upgrade = (...callbacks) => withContext(socket.unpipe(), () => upgrade(...callbacks));
  };
}
