// Runs a program in a network of its own: loopback, and a cable that leads nowhere, whose counters show what would have left this machine.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { needs } from "./tools.ts";

const cable = "quoin0";
/** Addresses for documentation (RFC 5737). IPv6 stays off: the kernel itself sends packets there. */
const plug = [
  "ip link set lo up",
  "echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6",
  `ip link add ${cable} type veth peer name ${cable}-end`,
  `ip link set ${cable}-end up`,
  `ip addr add 192.0.2.77/24 dev ${cable}`,
  `ip link set ${cable} up`,
  `ip route add default dev ${cable}`,
].join(" && ");

/** Words before a command that is to live on loopback alone. */
export const onLoopback = ["unshare", "-n", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"] as const;
/** Words before a command that is to live on loopback and a watched cable. */
export const onWatchedCable = ["unshare", "-n", "sh", "-c", `${plug} && exec "$@"`, "sh"] as const;

/** Reason for node:test's `skip`. */
export function needsOwnNetwork(): string | false {
  const lacking = needs("root", "unshare", "ip");
  if (lacking !== false) return lacking;
  const [program, ...args] = onWatchedCable;
  return spawnSync(program, [...args, "true"]).status === 0
    ? false
    : "needs network namespaces, which are not permitted here";
}

/** Packets that a process begun `onWatchedCable` sent beyond its machine. */
export function packetsThatLeft(pid: number): number {
  const line = readFileSync(`/proc/${pid}/net/dev`, "utf8")
    .split("\n")
    .find((each) => each.trim().startsWith(`${cable}:`));
  const counters = line?.split(":")[1]?.trim().split(/\s+/) ?? [];
  const sent = Number(counters[9]);
  if (!Number.isSafeInteger(sent)) throw new Error(`process ${pid} has no watched cable`);
  return sent;
}
