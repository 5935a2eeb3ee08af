// Lets the boxes reach each other directly on loopback, for a run that cuts no link. No proxy of the rig's can
// then hold them up.
import { freePort } from "#test/fakes/free-port.ts";
import type { Links } from "./links.ts";

const loopback = "127.0.0.1";
const freeAddress = async (): Promise<string> => `${loopback}:${await freePort()}`;

export const directLinks = (): Links => ({
  kind: "loopback",
  outside: loopback,
  place: async () => ({
    config: `cluster: { listen: "${await freeAddress()}", address: ${loopback}, etcdPeers: "${await freeAddress()}", etcdClient: ${await freePort()} }\n`,
    listen: { http: await freeAddress(), ipp: await freeAddress() },
    under: [],
  }),
  trackProcesses: () => undefined,
  cut: () => Promise.reject(new Error("direct links cannot be cut")),
  heal: async () => undefined,
  close: async () => undefined,
});
