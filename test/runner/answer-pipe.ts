// Preloaded into the process of a test's box: passes its answers to the test's process on descriptor 3. They
// are checked there, so that the box loads no validator.
import { Socket } from "node:net";
import { tapAnswers } from "./answer-tap.ts";

let pipe: Socket | undefined;

tapAnswers((answer) => {
  // Opened late, because the box's threads load this file too. A test that has ended reads no more.
  pipe ??= new Socket({ fd: 3, readable: false }).on("error", () => {}).unref();
  pipe.write(`${JSON.stringify(answer)}\n`);
});
