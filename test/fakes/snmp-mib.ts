// The part of a printer's MIB that snmpd asks a program for (pass_persist, snmpd.conf(5)): read from a file at each question, so that a test changes it.
import { existsSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { type MibValue, sortedOids } from "./snmp-agent.ts";

const file = process.argv[2] ?? "";
const linesIn = (path: string): number =>
  existsSync(path) ? readFileSync(path, "utf8").split("\n").length - 1 : 0;
const said = (oid: string | undefined, mib: Readonly<Record<string, MibValue>>): string => {
  const told = oid === undefined ? undefined : mib[oid];
  if (told === undefined) return "NONE";
  const [type, value, linesOf] = told;
  return `.${oid}\n${type}\n${linesOf === undefined ? value : Number(value) + linesIn(linesOf)}`;
};

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const next = async (): Promise<string> => (await lines.next()).value ?? "";
for (let word = await next(); word !== ""; word = await next()) {
  if (word === "PING") {
    console.log("PONG");
    continue;
  }
  const asked = (await next()).replace(/^\./, "");
  const mib = JSON.parse(readFileSync(file, "utf8")) as Readonly<Record<string, MibValue>>;
  const oids = sortedOids([...Object.keys(mib), asked]);
  console.log(said(word === "get" ? asked : oids[oids.lastIndexOf(asked) + 1], mib));
}
