// Tests that IPP decodes names and titles in legacy charsets the same way as LPD.
import assert from "node:assert/strict";
import { test } from "node:test";
import { attribute, groupOf, numberOf, textOf, uri } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { parseControlFile } from "#lpd/codec.ts";
import { MemoryService, pdf, post, startIppServer } from "./ipp-client.ts";

const latin1 = (text: string): Buffer => Buffer.from(text, "latin1");
const rawName = (name: string, value: Uint8Array, tag: number = tags.name): Attribute => ({
  name,
  values: [{ tag, value }],
});

async function startQueue(context: Parameters<typeof startIppServer>[2]) {
  const service = new MemoryService();
  service.addQueue("main");
  const port = await startIppServer(service, {}, context);
  return async (charset: string, ...more: readonly Attribute[]) => {
    const attributes = [
      attribute("attributes-charset", tags.charset, charset),
      attribute("attributes-natural-language", tags.naturalLanguage, "fr"),
      uri("printer-uri", "ipp://localhost/ipp/print"),
      ...more,
    ];
    const request = encode({
      version: [1, 1],
      code: operations.printJob,
      requestId: 1,
      groups: [{ tag: tags.operation, attributes }],
    });
    const { message } = decode((await post(port, {}, [request, pdf])).body);
    const job = service.jobs.get(numberOf(groupOf(message, tags.job), "job-id") ?? 0)?.job;
    return {
      status: message.code,
      charset: textOf(message.groups[0], "attributes-charset"),
      title: job?.title,
      user: job?.sender.named,
    };
  };
}

test("a title and user name in a legacy charset decode the same over IPP and LPD", async (context) => {
  const print = await startQueue(context);
  const titles: readonly (readonly [Buffer, string])[] = [
    [latin1("Dict\xe9e de No\xebl"), "Dictée de Noël"],
    [latin1("caf\xe9"), "café"],
    [latin1("L\x92\x9cuvre \xe0 5 \x80"), "L’œuvre à 5 €"],
    [Buffer.from("Dictée Ω"), "Dictée Ω"],
    [Buffer.from("été").subarray(0, -1), "ét"],
  ];
  for (const [bytes, title] of titles) {
    for (const user of [latin1("zo\xe9"), Buffer.from("zoé")]) {
      const job = await print("utf-8", rawName("requesting-user-name", user), rawName("job-name", bytes));
      assert.deepEqual([job.title, job.user], [title, "zoé"]);
      const control = parseControlFile(
        Buffer.concat([latin1("P"), user, latin1("\nJ"), bytes, latin1("\nldfA001host\n")]),
      );
      assert.deepEqual([control.get("dfA001host")?.title, control.get("dfA001host")?.user], [title, "zoé"]);
    }
  }
});

test("document names and nameWithLanguage values are also decoded from Latin-1", async (context) => {
  const print = await startQueue(context);
  assert.equal((await print("us-ascii", rawName("document-name", latin1("\xe9t\xe9.pdf")))).title, "été.pdf");
  assert.equal(
    (await print("utf-8", rawName("job-name", latin1("\0\x02fr\0\x03\xe9t\xe9"), tags.nameWithLanguage)))
      .title,
    "été",
  );
});

test("a request is read in the charset that it declares and answered in UTF-8, or refused", async (context) => {
  const print = await startQueue(context);
  const titles = { "ISO-8859-1": "½³", "iso-8859-15": "œ³", "iso-8859-2": "˝ł", "windows-1251": "Ѕі" };
  for (const [charset, title] of Object.entries(titles)) {
    const job = await print(charset, rawName("job-name", latin1("\xbd\xb3")));
    assert.deepEqual([job.status, job.charset, job.title], [statuses.ok, "utf-8", title], charset);
  }
  for (const charset of ["utf-16", "shift_jis", "iso-8859-99"])
    assert.equal((await print(charset)).status, statuses.charsetNotSupported);
});
