// Sends damaged LDAP requests to a whole box on loopback: in the clear, in place of a TLS handshake, and over TLS
// after the copier's bind.
import { connect } from "node:net";
import { connect as connectTls } from "node:tls";
import { systemClock } from "#runtime/clock.ts";
import { startHallInOwnProcess } from "#test/e2e/support/hall.ts";
import { addCopier, connectPanel, panelConfig } from "#test/e2e/support/panel-box.ts";
import { encodeCopierBind, generateLdapInput } from "./ldap.ts";

type Access = Pick<Awaited<ReturnType<typeof connectPanel>>, "ldapsPort" | "startTlsPort" | "secret" | "ca">;

const host = "127.0.0.1";
/** Longer than the box makes a look-up wait. */
const stuckAfterMs = 45_000;
/** A client whose request is incomplete hangs up after this long. */
const hangUpAfterMs = 100;
/** Below the listener's limit for one address. */
const concurrency = 6;

function send(access: Access, bytes: Uint8Array, way: number): Promise<"answered" | "closed" | "stuck"> {
  const { ldapsPort, startTlsPort, secret, ca } = access;
  const isBound = way >= 3;
  const socket = isBound
    ? connectTls({ host, port: ldapsPort, ca })
    : connect(way === 0 ? ldapsPort : startTlsPort, host);
  return new Promise((resolve) => {
    const cancel = systemClock.after(stuckAfterMs, () => {
      resolve("stuck");
      socket.destroy();
    });
    let isAnswered = false;
    const write = (): void => {
      socket.once(
        "close",
        systemClock.after(hangUpAfterMs, () => socket.end()),
      );
      socket.on("data", () => {
        isAnswered = true;
        socket.end();
      });
      socket.write(bytes);
    };
    socket.on("error", () => undefined);
    socket.once("close", () => {
      cancel();
      resolve(isAnswered ? "answered" : "closed");
    });
    if (isBound) socket.write(encodeCopierBind(secret));
    socket.once(isBound ? "data" : "connect", write);
  });
}

export async function fuzzPanelListener(
  access: Access,
  seed: number,
  count: number,
): Promise<{ answered: number; stuck: number[] }> {
  const counts = { answered: 0, stuck: [] as number[] };
  const indexes = Array.from({ length: count }).keys();
  const work = async (): Promise<void> => {
    for (const index of indexes) {
      const outcome = await send(access, generateLdapInput(seed, index), index % 6);
      if (outcome === "answered") counts.answered += 1;
      if (outcome === "stuck") counts.stuck.push(index);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return counts;
}

/** Fuzzes a box of its own, prints the counts, and returns the failures. */
export async function fuzzPanelBox(seed: number, count: number): Promise<string[]> {
  await using cleanup = new AsyncDisposableStack();
  const { box } = await startHallInOwnProcess(
    { after: (end) => cleanup.defer(end) },
    { box: { config: panelConfig } },
  );
  await addCopier(box);
  const access = await connectPanel(box);
  const { answered, stuck } = await fuzzPanelListener(access, seed, count);
  const { code } = await access.panel.run("ldapwhoami", ...access.panel.account);
  const exit = await box.stop();
  const mistakes = box.log().match(/.*"level":[56]0.*/g) ?? [];
  console.log(
    `panel    ${count} requests over sockets · ${answered} answered · stuck ${stuck.length} · mistakes logged ${mistakes.length} · ends with ${exit}`,
  );
  for (const line of mistakes.slice(0, 5)) console.log(`         ${line}`);
  return [
    stuck.length > 0 ? `stuck LDAP connections (${stuck.slice(0, 5)})` : "",
    mistakes.length > 0 || exit !== 0 ? "mistakes of the LDAP listener" : "",
    code === 0 ? "" : "the copier was refused afterwards",
  ];
}
