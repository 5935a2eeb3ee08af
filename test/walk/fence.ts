// Keeps the boxes of this process off the network. They reach only the ports of 127.0.0.1 that the walk has opened,
// and the sockets in its folder. Everything else is refused before a name is resolved or a packet is sent.
import dgram from "node:dgram";
import dns from "node:dns";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";

interface Target {
  readonly host?: string;
  readonly port?: number | string;
  readonly path?: string | null;
}

export interface Fence {
  open(port: number): void;
  /** Refuses the port from now on, and breaks the connections to it. */
  close(port: number): void;
}

const loopback = "127.0.0.1";
const refusal = (code: string): Error => Object.assign(new Error(`${code}: outside the walk`), { code });

/** Changes Node's own modules, so only a process that does nothing but walk may call it. */
export function raiseFence(folder: string): Fence {
  const openPorts = new Map<number, Set<net.Socket>>();
  const { connect } = net.Socket.prototype;
  net.Socket.prototype.connect = function (this: net.Socket, ...args: unknown[]): net.Socket {
    const [first, second] = args.flat();
    const { host, port, path } = (
      typeof first === "object" ? first : { port: first, host: second }
    ) as Target;
    const sockets = host === loopback ? openPorts.get(Number(port)) : undefined;
    sockets?.add(this.once("close", () => sockets.delete(this)));
    if (path ? path.startsWith(folder) : sockets) return Reflect.apply(connect, this, args);
    Object.assign(this, { connecting: true });
    process.nextTick(() => this.destroy(refusal("ECONNREFUSED")));
    return this;
  };
  refuseDatagrams();
  refuseLookups();
  return {
    open: (port) => void openPorts.set(port, new Set()),
    close(port) {
      for (const socket of openPorts.get(port) ?? []) socket.destroy(refusal("ECONNRESET"));
      openPorts.delete(port);
    },
  };
}

/** Calls the callback among a call's arguments with an error. */
function failLater(args: readonly unknown[], code: string): void {
  const callback = args.at(-1);
  if (typeof callback === "function") process.nextTick(callback, refusal(code));
}

function refuseDatagrams(): void {
  dgram.Socket.prototype.send = (...args: unknown[]) => failLater(args, "ENETUNREACH");
  dgram.Socket.prototype.addMembership = () => undefined;
}

function refuseLookups(): void {
  const isLookup = (name: string): boolean => /^(lookup|resolve|reverse)/.test(name);
  const { lookup } = dns;
  for (const module of [dns, dns.Resolver.prototype])
    for (const name of Object.keys(module).filter(isLookup))
      Reflect.set(module, name, (...args: unknown[]) =>
        // A server looks up the address on which it listens.
        name === "lookup" && net.isIP(String(args[0]))
          ? Reflect.apply(lookup, dns, args)
          : failLater(args, "ENOTFOUND"),
      );
  for (const module of [dns.promises, dns.promises.Resolver.prototype])
    for (const name of Object.keys(module).filter(isLookup))
      Reflect.set(module, name, () => Promise.reject(refusal("ENOTFOUND")));
  syncBuiltinESMExports();
}
