// Imitates how Debian's ipp-usb exposes a USB printer (ipp-usb(8), device.go). It serves plain HTTP on a
// loopback port. It announces the printer on loopback, under a host name that resolves to the machine's
// network address. Like some USB printers, this one answers only requests for the host name localhost.
import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import multicast from "multicast-dns";
import type { FakePrinter } from "../printer.ts";

export interface IppUsb {
  readonly port: number;
  close(): void;
}

export async function startIppUsb(printer: Pick<FakePrinter, "port">, name: string): Promise<IppUsb> {
  const proxy = createServer((incoming, answer) => {
    if (incoming.headers.host !== `localhost:${port}`) return void answer.writeHead(400).end();
    const { method, url, headers } = incoming;
    const passed = request(
      { port: printer.port, host: "127.0.0.1", method, path: url, headers },
      (upstream) => {
        answer.writeHead(upstream.statusCode ?? 500, upstream.headers);
        upstream.pipe(answer);
      },
    );
    passed.on("error", () => answer.destroy());
    incoming.pipe(passed);
  }).listen(0, "127.0.0.1");
  await once(proxy, "listening");
  const { port } = proxy.address() as AddressInfo;

  const service = "_ipp._tcp.local";
  const instance = `${name}._ipp._tcp.local`;
  const host = "quoin-box.local";
  const txt = [
    "rp=ipp/print",
    `ty=${name.replace(/ \(USB\)$/, "")}`,
    "Color=T",
    "Duplex=T",
    "usb_MFG=Example",
    "usb_MDL=Desk 4",
  ];
  const line = multicast({ interface: "127.0.0.1", bind: "0.0.0.0" });
  line.on("error", () => undefined);
  line.on("query", ({ questions = [] }) => {
    if (!questions.some((question) => [service, instance, host].includes(question.name))) return;
    line.respond([
      { name: service, type: "PTR", ttl: 120, data: instance },
      { name: instance, type: "SRV", ttl: 120, data: { target: host, port } },
      { name: instance, type: "TXT", ttl: 120, data: txt },
      { name: host, type: "A", ttl: 120, data: "192.0.2.6" },
    ]);
  });
  return {
    port,
    close() {
      line.destroy();
      proxy.close();
      proxy.closeAllConnections();
    },
  };
}
