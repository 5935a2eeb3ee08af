// Writes the PowerShell scripts that point printers of a Windows print server at a box, and back. Pure.
import { trust } from "../installers/powershell-script.ts";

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
const quoted = (text: string): string => `'${text.replaceAll(/['\u2018-\u201b]/g, "$&$&").replaceAll(/\p{Cc}/gu, "")}'`;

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
    "$log = 'Microsoft-Windows-PrintService/Operational'",
    "wevtutil set-log $log /enabled:true /quiet:true",
    "$mark = Join-Path $env:ProgramData 'Quoin\\last-print.txt'",
    "$last = if (Test-Path $mark) { [long](Get-Content $mark) } else { 0 }",
    "$prints = @(Get-WinEvent -FilterHashtable @{ LogName = $log; Id = 307 } -Oldest -ErrorAction SilentlyContinue)",
    "# A log that was cleared begins anew.",
    "if ($prints.Count -gt 0 -and $prints[-1].RecordId -lt $last) { $last = 0 }",
    "$prints = @($prints | Where-Object { $_.RecordId -gt $last } | Select-Object -First 1000)",
    '$body = [Text.Encoding]::UTF8.GetBytes((($prints | ForEach-Object { $_.ToXml() }) -join "`n") + "`n")',
    '$headers = @{ Authorization = "Bearer $Key" }',
    "$answer = Invoke-RestMethod -Method Post -Uri \"$Box/api/v1/print-logs\" -Headers $headers -ContentType 'application/octet-stream' -Body $body",
    'Write-Output "OK  $($answer.counted) documents counted"',
    "if ($prints.Count -eq 0) { exit 0 }",
    "New-Item -ItemType Directory -Force (Split-Path $mark) | Out-Null",
    "Set-Content $mark $prints[-1].RecordId",
  ]);
