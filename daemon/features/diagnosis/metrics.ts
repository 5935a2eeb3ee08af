// Renders /metrics: a few gauges worth alerting on, in Prometheus text format 0.0.4. The format is simple
// enough to need no library.

import { deviceStates, paymentKinds } from "#domain/printers/device-kinds.ts";
import type { RaftProgress } from "#membership/engine.ts";
import { listFindings } from "./findings.ts";
import type { StatusView } from "./routes/status.ts";
import type { DiagnosisContext } from "./service.ts";
import { buildStatusView } from "./status-view.ts";

const printerStates = ["idle", "processing", "stopped", "unreachable", "unknown"];

type Gauge = [name: string, help: string, samples: [labels: string, value: number][]];

const gauge = (name: string, help: string, value: number | undefined): Gauge => [
  name,
  help,
  value === undefined ? [] : [["", value]],
];

/** Only a voter has samples: a box on its own and an observer run no Raft. */
function listRaftGauges(raft: RaftProgress | undefined): Gauge[] {
  return [
    gauge("quoin_raft_term", "Raft's term, which grows with each election.", raft?.term),
    gauge("quoin_raft_commit_index", "Index of the last committed Raft entry.", raft?.commitIndex),
    gauge("quoin_raft_applied_index", "Index of the last Raft entry applied here.", raft?.appliedIndex),
    gauge("quoin_raft_has_leader", "1 when this voter knows a leader.", raft && Number(raft.hasLeader)),
  ];
}

function listDeviceGauges(devices: StatusView["devices"]): Gauge[] {
  const listSamples = (kinds: readonly string[]): Gauge[2] =>
    devices
      .filter(({ kind }) => kinds.includes(kind))
      .flatMap((device) =>
        deviceStates.map((state): [string, number] => [
          `{device="${escapeLabelValue(device.name)}",kind="${device.kind}",state="${state}"}`,
          device.state === state ? 1 : 0,
        ]),
      );
  return [
    ["quoin_reader_state", "1 for the state a card reader is in.", listSamples(["reader"])],
    ["quoin_payment_device_state", "1 for the state a payment device is in.", listSamples(paymentKinds)],
  ];
}

/** A finding's subject can be a person, so it is no label. */
async function listFindingGauges(context: DiagnosisContext): Promise<Gauge[]> {
  const { accounting, certificates, clock, cluster, config } = context;
  const findings = await listFindings(context, config.language, "recent");
  const byCode = Map.groupBy(
    findings,
    ({ code, level }) => `{code="${escapeLabelValue(code)}",level="${level}"}`,
  );
  const backupAt = accounting.query({ name: "last-backup" });
  const until = certificates.state().inForce?.until;
  return [
    [
      "quoin_findings",
      "Findings of all boxes. Somebody must act on those of the level needs.",
      ["needs", "advice"].map((level) => [
        `{level="${level}"}`,
        findings.filter((each) => each.level === level).length,
      ]),
    ],
    [
      "quoin_finding",
      "Findings of all boxes, by code.",
      [...byCode].map(([labels, { length }]) => [labels, length]),
    ],
    gauge("quoin_boxes_silent", "Other boxes that do not answer this one.", cluster.silent().length),
    gauge("quoin_voters_may_fail", "Main boxes that may fail now.", cluster.contact().mayFail),
    gauge(
      "quoin_backup_age_seconds",
      "Since the last backup. No sample before the first.",
      backupAt && Math.max(0, Math.round((clock.now() - backupAt) / 1000)),
    ),
    gauge(
      "quoin_certificate_expiry_timestamp_seconds",
      "When this box's certificate ends, since 1970.",
      until && Math.floor(until / 1000),
    ),
  ];
}

export async function renderMetrics(context: DiagnosisContext): Promise<string> {
  const status = buildStatusView(context, await context.status());
  const gauges: Gauge[] = [
    ...listRaftGauges(await context.raftProgress()),
    ...(await listFindingGauges(context)),
    ...listDeviceGauges(status.devices),
    [
      "quoin_info",
      "The running version.",
      [[`{version="${escapeLabelValue(status.version)}",box="${escapeLabelValue(status.box)}"}`, 1]],
    ],
    [
      "quoin_uptime_seconds",
      "Since the daemon started.",
      [["", Math.max(0, Math.round((status.now - status.startedAt) / 1000))]],
    ],
    ["quoin_jobs_held", "Jobs that wait for their owner.", [["", status.jobs.held]]],
    ["quoin_jobs_unclaimed", "Waiting jobs nobody owns yet.", [["", status.jobs.unclaimed]]],
    ["quoin_jobs_printing", "Jobs with an open reservation.", [["", status.jobs.printing]]],
    ["quoin_users", "People.", [["", status.users]]],
    ["quoin_spool_bytes", "Bytes of waiting documents.", [["", status.spool.bytes]]],
    ["quoin_spool_limit_bytes", "Bytes the spool may hold.", [["", status.spool.most]]],
    ["quoin_disk_free_bytes", "Free bytes where the spool is.", [["", status.spool.free]]],
    ["quoin_store_revision", "Revision of the store.", [["", status.store.revision]]],
    ["quoin_store_bytes", "Size of the store.", [["", status.store.bytes]]],
    ["quoin_books_rows", "Rows in the books.", [["", status.books.rows]]],
    ["quoin_books_behind_rows", "Rows not yet in the books.", [["", status.books.behind]]],
    [
      "quoin_books_sound",
      "0 when the last verification of the books failed.",
      [["", status.books.verified?.ok === false ? 0 : 1]],
    ],
    [
      "quoin_printer_state",
      "1 for the state a printer is in.",
      status.printers.flatMap((printer) =>
        printerStates.map((state): [string, number] => [
          `{printer="${escapeLabelValue(printer.name)}",state="${state}"}`,
          printer.state === state ? 1 : 0,
        ]),
      ),
    ],
    [
      "quoin_device_ready",
      "1 when a device answers.",
      status.devices.map((device) => [
        `{device="${escapeLabelValue(device.name)}",kind="${escapeLabelValue(device.kind)}"}`,
        device.state === "ready" ? 1 : 0,
      ]),
    ],
    ["quoin_resident_bytes", "Resident memory of the daemon.", [["", status.memoryBytes]]],
    [
      "quoin_loop_longest_seconds",
      "Longest time since the start that the daemon answered nobody.",
      [["", status.loop.longestMs / 1000]],
    ],
    [
      "quoin_loop_long_count",
      "Times since the start that this was more than 50 ms.",
      [["", status.loop.long]],
    ],
    [
      "quoin_loop_stalled_seconds",
      "Total length of those times. It grows with each, also between two scrapes.",
      [["", status.loop.totalMs / 1000]],
    ],
  ];
  return gauges
    .map(([name, help, samples]) =>
      [
        `# HELP ${name} ${help}`,
        `# TYPE ${name} gauge`,
        ...samples.map(([labels, value]) => `${name}${labels} ${value}`),
        "",
      ].join("\n"),
    )
    .join("");
}

const escapeLabelValue = (text: string): string =>
  text.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
