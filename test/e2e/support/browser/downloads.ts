// Downloads files from a box over its Unix socket.
import { request } from "node:http";
import { buffer } from "node:stream/consumers";

export const downloadBytes = (socketPath: string, path: string): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    request({ socketPath, path, agent: false }, (response) => {
      if (response.statusCode === 200) return void buffer(response).then(resolve, reject);
      reject(new Error(`${path}: ${response.statusCode}`));
    })
      .once("error", reject)
      .end();
  });
