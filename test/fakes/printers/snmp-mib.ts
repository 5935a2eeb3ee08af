// A pass_persist program (snmpd.conf(5)) that serves part of a printer's MIB to snmpd. It rereads its file on
// each query, so that tests can change the values.
import { existsSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { type MibValue, sortedOids } from "./snmp-agent.ts";

const file = process.argv[2] ?? "";
const countLines = (path: string): number =>
  existsSync(path) ? readFileSync(path, "utf8").split("\n").length - 1 : 0;
const formatValue = (oid: string | undefined, mib: Readonly<Record<string, MibValue>>): string => {
  const entry = oid === undefined ? undefined : mib[oid];
  if (entry === undefined) return "NONE";
  const [type, value, linesOf] = entry;
  return `.${oid}\n${type}\n${linesOf === undefined ? value : Number(value) + countLines(linesOf)}`;
};

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const readLine = async (): Promise<string> => (await lines.next()).value ?? "";
for (let word = await readLine(); word !== ""; word = await readLine()) {
  if (word === "PING") {
    console.log("PONG");
    continue;
  }
  const requestedOid = (await readLine()).replace(/^\./, "");
  const mib = JSON.parse(readFileSync(file, "utf8")) as Readonly<Record<string, MibValue>>;
  const oids = sortedOids([...Object.keys(mib), requestedOid]);
  console.log(formatValue(word === "get" ? requestedOid : oids[oids.lastIndexOf(requestedOid) + 1], mib));
}
