// Finds a free loopback port, for programs that cannot pick one themselves.
import { once } from "node:events";
import { createServer, type ListenOptions, type Server } from "node:net";
import { type Random, systemRandom } from "#runtime/random.ts";

/**
 * Start of the port range. The range lies below the kernel's ephemeral ports, so that no outgoing connection
 * can take a test program's port while that program restarts, and above 10080, the last of the ports that
 * browsers and `fetch` refuse.
 */
const first = 10_081;
const count = 20_000;

/**
 * Returns a free port. The port stays reserved against other tests until this process exits, because the
 * program that uses it may start listening much later.
 */
export async function freePort(random: Random = systemRandom): Promise<number> {
  for (;;) {
    const [high = 0, low = 0] = random.bytes(2);
    const port = first + ((high * 256 + low) % count);
    // Use an abstract socket as the lock: only one process can hold its name, and it is freed when that
    // process exits.
    const claim = await tryListen({ path: `\0quoin-test-port-${port}` });
    claim?.unref();
    const server = claim && (await tryListen({ port, host: "127.0.0.1" }));
    if (server === undefined) continue;
    server.close();
    await once(server, "close");
    return port;
  }
}

function tryListen(where: ListenOptions): Promise<Server | undefined> {
  const server = createServer().listen(where);
  return once(server, "listening").then(
    () => server,
    () => undefined,
  );
}
