// Writes the script that adds a queue to Windows: for one person's computer, and as a start script of group policy.
import type { PrinterScript } from "./shell-script.ts";

/** PowerShell takes typographic quotes for plain ones. */
const quoted = (text: string): string =>
  `'${text.replaceAll(/['‘’‚‛]/g, "$&$&").replaceAll(/[\r\n]+/g, " ")}'`;

/** Windows PowerShell reads a file without this mark in the computer's old code page. */
const byteOrderMark = "\uFEFF";

interface WindowsScript extends PrinterScript {
  /** Certificate of the box's authority, in DER: the spooler trusts only what the computer trusts. */
  readonly certificate: Buffer | undefined;
  /** Runs with the computer, without anybody to ask: for group policy. */
  readonly unattended: boolean;
}

/** Asks for an administrator's yes, since the certificate and the printer are the computer's. */
const elevation = `$me = [Security.Principal.WindowsPrincipal][Security.Principal.WindowsIdentity]::GetCurrent()
if (-not $me.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)) {
  Start-Process powershell.exe -Verb RunAs -ArgumentList "-NoProfile -ExecutionPolicy Bypass -NoExit -File \`"$PSCommandPath\`" $($args -join ' ')"
  exit
}
`;

/** Lines that make the computer trust an authority, given in DER. */
export const trust = (
  certificate: Buffer,
): string => `$bytes = [Convert]::FromBase64String(${quoted(certificate.toString("base64"))})
$authority = New-Object Security.Cryptography.X509Certificates.X509Certificate2 (, $bytes)
$store = New-Object Security.Cryptography.X509Certificates.X509Store 'Root', 'LocalMachine'
$store.Open('ReadWrite')
$store.Add($authority)
$store.Close()
`;

/** Windows names the printer as the queue does, so that one that is there is found again. */
export function powershellScript({ name, uri, sentences, certificate, unattended }: WindowsScript): string {
  const script = `# Adds a printer of Quoin to this computer. With the word "remove" it takes it away.
$ErrorActionPreference = 'Stop'
$printer = ${quoted(name)}
$address = ${quoted(uri.replace(/^ipp/, "http"))}
${unattended ? "" : elevation}if ($args -contains 'remove') {
  Remove-Printer -Name $printer
  exit
}
${certificate ? trust(certificate) : ""}if (Get-Printer -Name $printer -ErrorAction SilentlyContinue) { exit }
if (-not (Get-Command Add-Printer).Parameters.ContainsKey('IppURL')) {
  Write-Warning ${quoted(sentences.missing)}
  Write-Output $address
  exit 1
}
Add-Printer -IppURL $address
Write-Output ${quoted(sentences.added)}
`;
  return byteOrderMark + script.replaceAll("\n", "\r\n");
}
