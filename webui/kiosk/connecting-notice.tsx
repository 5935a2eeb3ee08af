// Full-page notice shown while the kiosk is connecting, has lost its box or is not paired with a terminal.
import { Loader } from "@mantine/core";
import { Logo } from "#shared/layout/logo.tsx";
import head from "./head.module.css";
import css from "./kiosk.module.css";
import cover from "./start/cover.module.css";

export function ConnectionNotice({
  title,
  hint,
  busy = false,
}: {
  readonly title: string;
  readonly hint?: string;
  readonly busy?: boolean;
}) {
  return (
    <main className={`${css.base} ${cover.alone}`} role={busy ? "status" : undefined}>
      <span className={head.mark}>
        <Logo size={64} />
      </span>
      <h1 className={css.title}>{title}</h1>
      {hint !== undefined && <p className={css.text}>{hint}</p>}
      {busy && <Loader aria-hidden color="var(--k-strong)" />}
    </main>
  );
}
