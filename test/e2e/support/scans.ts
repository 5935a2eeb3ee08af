// Settles whose the scans without a recipient are.
import { type TestBox, until } from "./box-process.ts";

/** Waits until `count` scans have no owner, and has the desk give them to Amélie. */
export async function giveScansToAmelie({ client }: TestBox, count: number): Promise<void> {
  const waiting = await until("the scans without an owner", async () => {
    const unowned = (await client.call("GET /api/v1/scans", {})).scans.filter(({ doubt }) => doubt);
    return unowned.length < count ? undefined : unowned;
  });
  for (const { id: scan } of waiting.toReversed())
    await client.call("PUT /api/v1/scans/{scan}/owner", { params: { scan }, body: { login: "amelie" } });
}
