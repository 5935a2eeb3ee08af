// Tests what a recording keeps of a device that tells private things in every place.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keepEscl } from "#features/recordings/kept-escl.ts";
import { keepIppAttributes } from "#features/recordings/kept-ipp.ts";
import { keepPjl } from "#features/recordings/kept-pjl.ts";
import { keepSnmp } from "#features/recordings/kept-snmp.ts";
import { walkDevice } from "#features/recordings/snmp-walk.ts";
import { TextFilter } from "#features/recordings/text-filter.ts";
import { integer, keyword, nameValue, text, uri } from "#ipp-protocol/build.ts";
import { tags } from "#ipp-protocol/message.ts";
import { PjlReader } from "#printing/printers/drivers/pjl/pjl-messages.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { systemRandom } from "#runtime/random.ts";
import { type CounterLayout, layouts } from "#test/fakes/copiers/copier-layouts.ts";
import { type AgentValues, startRecordedAgent } from "#test/fakes/printers/recorded-agent.ts";

async function recordAgent(values: AgentValues, filter = new TextFilter()) {
  using agent = await startRecordedAgent(values);
  const snmp = {
    port: agent.port,
    community: "public",
    networks: [],
    user: "",
    authentication: "sha256" as const,
    password: "",
    encryption: "",
  };
  const parts = {
    clock: systemClock,
    random: systemRandom,
    guard: new Guard(),
    config: { snmp },
    secrets: { decrypt: () => undefined },
  };
  return keepSnmp(await walkDevice(parts, { host: "127.0.0.1" }, AbortSignal.timeout(60_000)), filter);
}

test("nothing is left of a name, an address or an identifier, in a free text or in that of the model", () => {
  const secrets = [
    "Amélie Dupont",
    "Salle 204",
    "Иванова",
    "10.1.2.3",
    "192.168.10.20",
    "fe80::1:2",
    "00:26:73:a1:b2:c3",
    "00 26 73 11 22 33",
    "002673A1B2C3",
    "RNP002673A1B2C3",
    "01 23 45 67 89",
    "4509a320-00a0-008f-00b6-00507510eca9",
    "dupont@lycee.fr",
    "CNB8G1234X",
    "3ZK0012345",
  ];
  for (const secret of secrets)
    for (const keep of ["keepWords", "keepModel"] as const)
      assert.match(new TextFilter()[keep]("any", secret), /^(hidden\d+[ .:-]*)+$/, `${keep}: ${secret}`);
});

test("a model keeps its number and loses the serial number after it", () => {
  const keep = (model: string) => new TextFilter(["9912ABC"]).keepModel("any", model);
  for (const model of [
    "HP LaserJet 400 M401dw",
    "TOSHIBA e-STUDIO3515AC",
    "Canon iR-ADV C5535",
    "P-4532DN",
    "SHARP BP-70C31",
    "Lexmark MX822adtfe",
    "RICOH MP 305+",
    "Xerox® C235",
  ])
    assert.equal(keep(model), model);
  assert.equal(keep("Dell S5830dn 7015ABC LW62.DN4"), "Dell S5830dn hidden1 hidden2");
  assert.equal(keep("Xerox AltaLink C8035; SN 3TX123456"), "Xerox AltaLink C8035; hidden1 hidden2");
  assert.equal(keep("Lexmark 9912ABC"), "Lexmark hidden1");
});

test("a recording keeps the abbreviated name by which the box finds a Ricoh's two-colour copies", () => {
  const name = "Counter:Copy:Single/Two-col.";
  assert.equal(new TextFilter().keepWords("any", name), name);
});

test("a recording keeps every counter of every make, with its name", async () => {
  const counts = {
    copy: 1,
    "copy-color": 2,
    "copy-a3": 3,
    "copy-color-a3": 4,
    scan: 5,
    fax: 6,
    "fax-in": 7,
    print: 8,
    "print-a3": 9,
  };
  for (const [name, { subtree, values }] of Object.entries<CounterLayout>(layouts)) {
    const served = Object.fromEntries(
      Object.entries(values(counts)).map(([oid, value]) => [
        `${subtree}.${oid}`,
        typeof value === "object" ? value[1] : value,
      ]),
    );
    assert.deepEqual(await recordAgent(served), served, name);
  }
});

test("a recording keeps an agent's unknown counters, but no address, name or code, even as an index", async () => {
  const ricoh = "1.3.6.1.4.1.367";
  const harmless = { "1.3.6.1.2.1.1.2.0": { oid: `${ricoh}.1.1` }, [`${ricoh}.3.2.1.2.19.5.1.9.77`]: 41 };
  const indexes = ["10.1.2.3", "192.168.1.20", "0.38.115.1.2.3", "3.98.111.98"];
  const filter = new TextFilter();
  const kept = await recordAgent(
    {
      ...harmless,
      ...Object.fromEntries(indexes.map((index) => [`${ricoh}.3.2.1.2.19.6.1.2.${index}`, 1])),
      ...Object.fromEntries([...indexes, "4711"].map((index) => [`${ricoh}.3.1.2.${index}`, { counter: 1 }])),
      "1.3.6.1.2.1.1.6.0": "Second floor",
      "1.3.6.1.2.1.4.20.1.2.10.1.2.3": 1,
      "1.3.6.1.2.1.43.5.1.1.17.1": "1234",
      "1.3.6.1.2.1.43.11.1.1.6.1.1": "Black Toner S/N:CRUM-17051234",
      [`${ricoh}.3.2.1.2.19.7.0`]: { hex: "002673a1b2c3" },
      [`${ricoh}.3.2.1.7.1.0`]: "White",
      [`${ricoh}.3.2.1.7.2.0`]: 4711,
      [`${ricoh}.3.2.1.7.3.0`]: { counter: 52 },
    },
    filter,
  );
  assert.deepEqual(kept, {
    ...harmless,
    [`${ricoh}.3.2.1.7.3.0`]: 52,
    "1.3.6.1.2.1.43.11.1.1.6.1.1": "Black Toner S/N:hidden1-hidden2",
  });
  assert.equal(filter.leftOut.get(`snmp ${ricoh}`), 7);
});

test("a recording keeps only known IPP attributes, and hides a site's own word alike in all of them", () => {
  const filter = new TextFilter();
  const members = [keyword("media-type", "custom-dupont"), text("media-info", "White")];
  const attributes = [
    text("printer-location", "Main"),
    text("printer-device-id", "MFG:HP;SN:CNB8G1234X;"),
    uri("printer-uri-supported", "ipp://10.1.2.3/"),
    integer("vendor-pin-default", 4711),
    nameValue("media-type-supported", "custom-dupont"),
    keyword("media-supported", "iso_a4_210x297mm", "custom_dupont_100x200mm", "na_Amélie_4x6in"),
    keyword("media-ready", "jpn_hagaki_100x148mm", "na_letter-extra_9.5x12in", "iso_a4-dupont_210x297mm"),
    { name: "media-col-ready", values: [{ tag: tags.begCollection, value: members }] },
    {
      name: "printer-input-tray",
      values: [{ tag: tags.octetString, value: Buffer.from("level=-3;name=dupont;sn=12;") }],
    },
  ];
  assert.deepEqual(keepIppAttributes(attributes, filter), {
    "media-type-supported": [[tags.name, "custom-hidden1"]],
    "media-supported": [
      [tags.keyword, "iso_a4_210x297mm"],
      [tags.keyword, "custom_hidden1_100x200mm"],
      [tags.keyword, "na_hidden2_4x6in"],
    ],
    "media-ready": [
      [tags.keyword, "jpn_hagaki_100x148mm"],
      [tags.keyword, "na_letter-extra_9.5x12in"],
      [tags.keyword, "iso_a4-hidden1_210x297mm"],
    ],
    "media-col-ready": [[tags.begCollection, { "media-type": [[tags.keyword, "custom-hidden1"]] }]],
    "printer-input-tray": [[tags.octetString, "level=-3;name=hidden1;"]],
  });
  assert.equal(filter.leftOut.get("ipp printer-location"), 1);
});

test("a recording keeps no job, display or password of PJL, and no job or identifier of eSCL", () => {
  const pjl = [
    '@PJL USTATUS JOB\nEND\nNAME="Report"',
    '@PJL INFO STATUS\nCODE=10023\nDISPLAY="Report"',
    "@PJL INFO VARIABLES\nPASSWORD=4711\nBINDING=LONGEDGE [1 ENUMERATED]\n\tLONGEDGE\f",
  ];
  assert.deepEqual(keepPjl(new PjlReader().read(Buffer.from(pjl.join("\f"))), new TextFilter()), {
    STATUS: ["CODE=10023"],
    VARIABLES: ["BINDING=LONGEDGE", "\tLONGEDGE"],
  });
  const xml =
    '<ScannerStatus id="7"><!-- 10.1.2.3 --><UUID>1</UUID><State>Idle</State><Jobs><State>1</State></Jobs></ScannerStatus>';
  assert.equal(
    keepEscl(xml, new TextFilter()).join(""),
    "<ScannerStatus> <State>Idle</State></ScannerStatus>",
  );
});
