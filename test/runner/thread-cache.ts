// Loaded into every thread of a test process: saves Node's compile cache before the thread's first message. The
// product terminates its threads, which then save nothing, so each would strip the types of its modules again.
import { flushCompileCache } from "node:module";
import { parentPort } from "node:worker_threads";

if (parentPort !== null) {
  const port = parentPort;
  const postMessage = port.postMessage.bind(port);
  port.postMessage = (...message: unknown[]): void => {
    flushCompileCache();
    port.postMessage = postMessage;
    Reflect.apply(postMessage, port, message);
  };
}
