// The QR code that opens the portal on a phone.
import { useWords } from "#shared/languages/words.tsx";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import phone from "./input/code.module.css";
import type { KioskView } from "./screens.ts";

/** It loads lazily, so that the page need not wait for it. Most users have a card. */
const QrCode = lazyComponent(() => import("#shared/qr-code.tsx").then((file) => file.default), {
  coming: <svg className={phone.code} aria-hidden />,
});

export function PortalCode({ portal }: Pick<KioskView, "portal">) {
  const { say } = useWords();
  const label = say("kiosk.portal.code", { address: new URL(portal).origin });
  return <QrCode className={phone.code} text={portal} label={label} />;
}
