// Finds a free port of loopback, for programs that cannot be asked to choose one.
import { once } from "node:events";
import { createServer, type ListenOptions, type Server } from "node:net";
import { type Random, systemRandom } from "../../daemon/runtime/random.ts";

/** Below those that the kernel gives to outgoing connections, one of which would sooner or later have it when its program starts again. */
const first = 10_000;
const count = 20_000;

/** No other test gets the same port while this process lives: its program may begin to listen much later, as the etcd of a third box does. */
export async function freePort(random: Random = systemRandom): Promise<number> {
  for (;;) {
    const [high = 0, low = 0] = random.bytes(2);
    const port = first + ((high * 256 + low) % count);
    // An abstract socket is a name that one process holds, and that ends with it.
    const claim = await listening({ path: `\0quoin-test-port-${port}` });
    claim?.unref();
    const server = claim && (await listening({ port, host: "127.0.0.1" }));
    if (server === undefined) continue;
    server.close();
    await once(server, "close");
    return port;
  }
}

function listening(where: ListenOptions): Promise<Server | undefined> {
  const server = createServer().listen(where);
  return once(server, "listening").then(
    () => server,
    () => undefined,
  );
}
