# Stands in for Windows' printers, registry and root certificates, and runs one script. computer.json has their state.
#
# From Microsoft: the parameters of Add-Printer and Rename-Printer (reference of the PrintManagement module); that an IPP
# printer may not be added twice, and that a port can be reused ("Create multiple print queues for an IPP printer").
# From users' reports: the code of "already exists"; that -Name may be ignored (`ignoresName`).
# Not checked against a source: the other commands, the registry's value, and that names have no comma or backslash.
# Assumed, as the worse case: a printer is known by its printer-uuid, and the default printer does not follow a new name.
param([string]$Script, [string]$Word)
$global:computer = Get-Content -Raw computer.json | ConvertFrom-Json -AsHashtable

function Start-Sleep {}
function Get-Printer { $computer.printers | ForEach-Object { [pscustomobject]$_ } }
function Find-Printer($printer) {
  $found = $computer.printers | Where-Object { $_.Name -eq $printer.Name }
  if (-not $found) { throw 'The specified printer was not found.' }
  $found
}
function Deny-Duplicate { Write-Error 'The specified printer already exists.' -ErrorId 'HRESULT 0x8007070a' -ErrorAction Stop }
function Assert-FreeName($name) {
  if ($name -match '[,\\]') { throw 'The printer name is invalid.' }
  if ($name -in $computer.printers.Name) { Deny-Duplicate }
}

# Sends Get-Printer-Attributes, and returns the answer as text.
function Request-Attributes($url) {
  $attributes = (0x47, 'attributes-charset', 'utf-8'), (0x48, 'attributes-natural-language', 'en'), (0x45, 'printer-uri', ($url -replace '^http', 'ipp'))
  $bytes = 2, 0, 0, 11, 0, 0, 0, 1, 1
  foreach ($attribute in $attributes) {
    $tag, $name, $value = $attribute
    $bytes += @($tag, 0, $name.Length) + [char[]]$name + @(0, $value.Length) + [char[]]$value
  }
  $answer = Invoke-WebRequest $url -Method Post -ContentType application/ipp -Body ([byte[]]($bytes + 3))
  [Text.Encoding]::ASCII.GetString($answer.Content)
}

function Add-Printer {
  param(
    [Parameter(Mandatory)][string]$Name,
    [string]$Comment,
    [Parameter(ParameterSetName = 'ap')][string]$IppURL,
    [Parameter(ParameterSetName = 'port', Mandatory)][string]$DriverName,
    [Parameter(ParameterSetName = 'port', Mandatory)][string]$PortName
  )
  if ($IppURL) {
    $null = (Request-Attributes $IppURL) -match 'urn:uuid:([-0-9a-f]{36})'
    $PortName = "WSD-$($Matches[1])"
    if ($PortName -in $computer.printers.PortName) { Deny-Duplicate }
    if ($IppURL -like $computer.failsAt) { throw 'The device is not ready.' }
    if ($computer.ignoresName) { $Name = "$($IppURL.Split('/')[5]) (Copy 1)"; $Comment = '' }
    $computer.ports[$PortName] = $IppURL
  }
  if (-not $computer.ports[$PortName]) { throw 'The specified port does not exist.' }
  Assert-FreeName $Name
  $computer.added++
  $computer.printers += @{ Name = $Name; Comment = $Comment; PortName = $PortName; DriverName = 'Microsoft IPP Class Driver' }
}
function Remove-Printer([Parameter(Mandatory)]$InputObject) {
  $printer = Find-Printer $InputObject
  $computer.printers = @($computer.printers | Where-Object { $_.Name -ne $printer.Name })
  if ($computer.dropsPorts) { $computer.ports.Remove($printer.PortName) }
  if ($computer.device.Split(',')[0] -eq $printer.Name) { $computer.device = 'Microsoft Print to PDF,winspool,Ne00:' }
}
function Set-Printer([Parameter(Mandatory)]$InputObject, [string]$Comment) { (Find-Printer $InputObject).Comment = $Comment }
function Rename-Printer([Parameter(Mandatory)]$InputObject, [Parameter(Mandatory)][string]$NewName) {
  if ($NewName -ne $InputObject.Name) { Assert-FreeName $NewName }
  (Find-Printer $InputObject).Name = $NewName
}

# The registry has policies, and the default printer of the one signed-in user. New-Item -Force empties a key, as in Windows.
function Find-Keys($path) { $computer.policies.Keys | Where-Object { $_ -like $path } }
function Test-Path($Path) { [bool](Find-Keys $Path) -or [bool](Find-Keys "$Path\*") }
function New-Item($Path, [switch]$Force) { $computer.policies[$Path] = @{} }
function Get-Item($Path) { @{ ValueCount = $computer.policies[$Path].Count; SubKeyCount = @(Find-Keys "$Path\*").Count } }
function Remove-Item($Path) { $computer.policies.Remove($Path) }
function Remove-ItemProperty($LiteralPath, $Name) { $computer.policies[$LiteralPath].Remove($Name) }
function Get-ItemProperty($Path) {
  if ($Path -like '*\Policies\*') { return Find-Keys $Path | ForEach-Object { [pscustomobject]$computer.policies[$_] } }
  [pscustomobject]@{ PSPath = 'service' }; [pscustomobject]@{ PSPath = 'user'; Device = $computer.device }
}
function Set-ItemProperty($LiteralPath, $Name, $Value) {
  if ($LiteralPath -eq 'user' -and $Name -eq 'Device') { $computer.device = $Value } else { $computer.policies[$LiteralPath][$Name] = $Value }
}

# The root certificates are also written to the file from which .NET on Linux takes those that it trusts.
function Save-Roots { Set-Content $env:SSL_CERT_FILE ($computer.roots -join "`n") }
function New-Object($Type, $Arguments) {
  if ($Type -notlike '*X509Store') { return Microsoft.PowerShell.Utility\New-Object $Type $Arguments }
  [pscustomobject]@{} |
    Add-Member -PassThru ScriptMethod Open {} |
    Add-Member -PassThru ScriptMethod Close { Save-Roots } |
    Add-Member -PassThru ScriptProperty Certificates { $computer.roots | ForEach-Object { [Security.Cryptography.X509Certificates.X509Certificate2]::CreateFromPem($_) } } |
    Add-Member -PassThru ScriptMethod Add { $pem = $args[0].ExportCertificatePem(); $computer.roots = @($computer.roots -ne $pem) + $pem } |
    Add-Member -PassThru ScriptMethod Remove { $computer.roots = @($computer.roots -ne $args[0].ExportCertificatePem()) }
}

$tokens = $null
$null = [Management.Automation.Language.Parser]::ParseFile("$PWD/$Script", [ref]$tokens, [ref]$null)
if ($tokens.Kind -match '^(AndAnd|OrOr|Question)') { throw "$Script has an operator that PowerShell 5.1 lacks." }
Save-Roots
& "./$Script" $Word
$computer | ConvertTo-Json -Depth 4 | Set-Content computer.json
exit $LASTEXITCODE
