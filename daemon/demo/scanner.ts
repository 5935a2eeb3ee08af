// Sends a scan to the demo's box by FTP, as a copier does.
import { once } from "node:events";
import { connect } from "node:net";
import { createInterface } from "node:readline";

interface ScannerAccount {
  readonly port: number;
  readonly user: string;
  readonly password: string;
}

export async function sendScan(
  { port, user, password }: ScannerAccount,
  path: string,
  document: Uint8Array,
): Promise<void> {
  const control = connect(port, "127.0.0.1");
  await once(control, "connect");
  const replies = createInterface({ input: control })[Symbol.asyncIterator]();
  const exchange = async (command?: string): Promise<string> => {
    if (command !== undefined) control.write(`${command}\r\n`);
    const reply: string = (await replies.next()).value ?? "nothing";
    if (!/^[123]/.test(reply)) throw new Error(`the box answered the scanner: ${reply}`);
    return reply;
  };
  try {
    for (const command of [undefined, `USER ${user}`, `PASS ${password}`, "TYPE I"]) await exchange(command);
    const data = connect(Number(/\|(\d+)\|/.exec(await exchange("EPSV"))?.[1]), "127.0.0.1");
    await once(data, "connect");
    data.on("error", () => control.destroy());
    await exchange(`STOR ${path}`);
    data.end(document);
    await exchange();
  } finally {
    control.destroy();
  }
}
