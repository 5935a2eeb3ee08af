// English texts for the page that helps users make their device trust the box's certificate. They also
// explain what does not work until the device trusts it.

export const trust = {
  "trust.title": "Trust this box",
  "trust.what": "Your browser doesn't know {box}. Install its certificate once and the warning goes away.",
  "trust.vouched": "Your browser already trusts {box}.",
  "trust.no-tls": "The connection to {box} is not secure. Tell its administrator.",
  "trust.first": "1. Compare",
  "trust.compare":
    "Ask the front desk for the fingerprint. If it differs from this one, don't install anything:",
  "trust.second": "2. Download and install",
  "trust.third": "3. Open the box again",
  "trust.open": "Open {page}",
  "trust.only": "Remove this certificate when you stop printing here.",
  "trust.until": "Valid until {at}",
  "trust.file.pem": "PEM file",
  "trust.file.crt": "CRT file",
  "trust.file.profile": "Apple profile",
  "trust.back": "Back",
  "trust.windows": "Windows",
  "trust.windows.steps":
    "Download the CRT file and open it.\nPress “Install Certificate…”, then choose “Local Machine”.\nChoose “Place all certificates in the following store”.\nSelect “Trusted Root Certification Authorities”.\nConfirm, then close the browser and open it again.\nNot an administrator? “Current User” is enough for the browser, but not for printing.",
  "trust.mac": "macOS",
  "trust.mac.steps":
    "Download the Apple profile and open it.\nOpen System Settings › General › Device Management, and install the profile “Quoin”.\nOpen Keychain Access, look for “Quoin” and, under Trust, choose “Always Trust”.",
  "trust.ios": "iPhone, iPad",
  "trust.ios.steps":
    "Download the Apple profile with Safari, and allow it.\nOpen Settings › Profile Downloaded, and install it.\nOpen Settings › General › About › Certificate Trust Settings, and switch “Quoin” on.",
  "trust.android": "Android",
  "trust.android.steps":
    "Download the CRT file.\nOpen Settings › Security › Encryption & credentials › Install a certificate › CA certificate.\nConfirm “Install anyway”, and choose the file.",
  "trust.chromeos": "ChromeOS",
  "trust.chromeos.steps":
    "Download the PEM file.\nOpen chrome://certificate-manager, then Local certificates › Custom › Installed by you.\nImport the file under “Trusted certificates”.",
  "trust.firefox": "Firefox",
  "trust.firefox.steps":
    "Download the PEM file.\nOpen Settings › Privacy & Security › Certificates › View Certificates… › Authorities › Import….\nChoose the file, and tick “Trust this CA to identify websites”.",
  "trust.linux": "Linux",
  "trust.linux.steps":
    "Download the PEM file.\nDebian, Ubuntu: copy it to /usr/local/share/ca-certificates/quoin.crt, then run sudo update-ca-certificates.\nChrome and Chromium: open chrome://certificate-manager, and import it under “Installed by you”.",

  "portal.untrusted": "You can't take pictures or install the app at this address.",
  "portal.untrusted.how": "How to fix this",
} as const;
