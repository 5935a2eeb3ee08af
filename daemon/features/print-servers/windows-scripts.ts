// Writes the PowerShell scripts that point printers of a Windows print server at a box, and back. Pure.
import { trust } from "../printers/index.ts";

export interface RedirectedPrinter {
  /** Name on the server. */
  readonly name: string;
  /** Port before the redirection. */
  readonly port: string;
  /** Queue of the box. */
  readonly queue: string;
}

interface LpdAddress {
  readonly host: string;
  readonly port: number;
}

/** PowerShell ends a text at any of these quotes, and takes two for one of them. */
const quoted = (text: string): string =>
  `'${text.replaceAll(/['\u2018-\u201b]/g, "$&$&").replaceAll(/\p{Cc}/gu, "")}'`;

const tableOf = (printers: readonly RedirectedPrinter[]): readonly string[] => [
  "$printers = @(",
  ...printers.map(
    ({ name, port, queue }) =>
      `  @{ Name = ${quoted(name)}; Port = ${quoted(port)}; New = ${quoted(`Quoin_${queue}`)}; Queue = ${quoted(queue)} }`,
  ),
  ")",
];

/** Stops at the first error of a printer and goes on with the next: those that were changed are listed. */
const forEach = (acts: readonly string[]): readonly string[] => [
  "$ErrorActionPreference = 'Stop'",
  "foreach ($printer in $printers) {",
  "  try {",
  ...acts.map((act) => `    ${act}`),
  '    Write-Output "OK  $($printer.Name)"',
  '  } catch { Write-Warning "$($printer.Name): $_" }',
  "}",
];

/** Windows PowerShell reads accents only after a byte-order mark. */
const script = (lines: readonly string[]): string => `\ufeff${lines.join("\r\n")}\r\n`;

/** Writes the script that gives each printer an LPR port of the box. */
export function redirectScript(printers: readonly RedirectedPrinter[], { host, port }: LpdAddress): string {
  return script([
    "# Quoin: run as administrator on the print server. quoin-undo.ps1 takes it back.",
    ...tableOf(printers),
    ...forEach([
      "if (-not (Get-PrinterPort -Name $printer.New -ErrorAction SilentlyContinue)) {",
      "  $port = @{",
      `    Name = $printer.New; HostAddress = ${quoted(host)}; Protocol = [uint32]2; PortNumber = [uint32]${port}`,
      "    Queue = $printer.Queue; ByteCount = $true; SNMPEnabled = $false",
      "  }",
      "  New-CimInstance -ClassName Win32_TCPIPPrinterPort -Property $port | Out-Null",
      "}",
      "Set-Printer -Name $printer.Name -PortName $printer.New",
    ]),
  ]);
}

/** Writes the script that gives the printers their former ports back, and removes those of the box. */
export function undoScript(printers: readonly RedirectedPrinter[]): string {
  return script([
    "# Quoin: run as administrator on the print server. Gives the printers their former ports back.",
    ...tableOf(printers),
    ...forEach([
      "Set-Printer -Name $printer.Name -PortName $printer.Port",
      "Remove-PrinterPort -Name $printer.New -ErrorAction SilentlyContinue",
    ]),
  ]);
}

/** Windows gives the log 1 MB, and then overwrites its oldest events. A log that is set to keep them drops the new ones instead. */
const prepareLog = `$log = 'Microsoft-Windows-PrintService/Operational'
wevtutil set-log $log /enabled:true /quiet:true
$archives = @()
try {
  $settings = Get-WinEvent -ListLog $log
  if ($settings.MaximumSizeInBytes -lt 64MB) { wevtutil set-log $log /maxsize:67108864 }
  if ("$($settings.LogMode)" -eq 'Retain') { wevtutil set-log $log /retention:true /autobackup:true }
  if ($LASTEXITCODE) { throw "wevtutil ended with code $LASTEXITCODE" }
  $folder = Split-Path ([Environment]::ExpandEnvironmentVariables($settings.LogFilePath))
  $archives = @(Get-ChildItem $folder -Filter 'Archive-*PrintService*Operational*.evtx' | Sort-Object Name)
} catch { Write-Warning "The print log could not be set up, and may lose events when it is full: $_" }`;

/**
 * Sets `$prints` to the events after the last one that was sent. Record numbers begin anew in a log that was cleared, so that event is known
 * by its time as well. Where it is gone, all are sent: the box counts each once.
 */
const findNewPrints = `function Get-Prints([hashtable]$filter) {
  try { Get-WinEvent -FilterHashtable ($filter + @{ Id = 307 }) -Oldest }
  catch { if ($_.FullyQualifiedErrorId -notlike 'NoMatchingEventsFound*') { throw } }
}
function Get-Mark($print) { "$($print.RecordId) $($print.TimeCreated.ToUniversalTime().Ticks)" }
function Find-Mark($prints) {
  for ($i = $prints.Count - 1; $i -ge 0; $i--) { if ((Get-Mark $prints[$i]) -eq $last) { break } }
  $i
}
$markFile = Join-Path (Join-Path $env:ProgramData 'Quoin') 'last-event.txt'
$last = if (Test-Path $markFile) { "$(Get-Content $markFile)".Trim() } else { '' }
$prints = @(Get-Prints @{ LogName = $log })
$sent = Find-Mark $prints
for ($i = $archives.Count - 1; $i -ge 0 -and $sent -lt 0; $i--) {
  $prints = @(Get-Prints @{ Path = $archives[$i].FullName }) + $prints
  $sent = Find-Mark $prints
}
if ($last -and $sent -lt 0) {
  Write-Warning 'The print log was cleared or overwritten since the last run. Documents printed in between may be missing.'
  Remove-Item $markFile
}
$prints = @($prints | Select-Object -Skip ($sent + 1))`;

/** Sends at least once, and notes each part that the box took. */
const sendPrints = `$headers = @{ Authorization = "Bearer $Key" }
$counted = 0
$next = 0
do {
  $part = @(if ($prints.Count -gt 0) { $prints[$next..([Math]::Min($next + 500, $prints.Count) - 1)] })
  $body = [Text.Encoding]::UTF8.GetBytes((($part | ForEach-Object { $_.ToXml() }) -join "\`n") + "\`n")
  $answer = Invoke-RestMethod -Method Post -Uri "$Box/api/v1/print-logs" -Headers $headers -ContentType 'application/octet-stream' -Body $body
  $counted += $answer.counted
  foreach ($skipped in $answer.skipped) {
    if ($skipped.reason -eq 'through-box') { Write-Output $skipped.sentence; continue }
    Write-Warning $skipped.sentence
    foreach ($line in $skipped.lines) { Write-Warning "  $($line.text)" }
  }
  if ($part.Count -gt 0) {
    New-Item -ItemType Directory -Force (Split-Path $markFile) | Out-Null
    Set-Content $markFile (Get-Mark $part[-1])
  }
  $next += $part.Count
} while ($next -lt $prints.Count)
Write-Output "OK  $counted documents counted"`;

/**
 * Sends what the computer printed since the last time, also where that is nothing: a first run by hand tries the box and the key. Group
 * policy runs it as a scheduled task. `authority`: in DER, where the box vouches for itself.
 */
export const countingScript = (address: string, authority?: Buffer): string =>
  script([
    "# Quoin: sends this computer's print log (event 307) to the box. Run it every hour as SYSTEM: quoin-count.ps1 -Key KEY",
    "# KEY is an API key with the scope counting. Run it once as administrator first: it says whether the box answers.",
    `param([Parameter(Mandatory = $true)][string]$Key, [string]$Box = ${quoted(address)})`,
    "$ErrorActionPreference = 'Stop'",
    ...(authority ? trust(authority).trimEnd().split("\n") : []),
    "[Net.ServicePointManager]::SecurityProtocol = [Net.SecurityProtocolType]::Tls12",
    ...[prepareLog, findNewPrints, sendPrints].flatMap((part) => part.split("\n")),
  ]);
