// The establishment's logo and name on the terminal's screen.
import { useQuery } from "@tanstack/react-query";
import { establishmentQuery } from "#shared/layout/establishment-mark.tsx";
import { Logo } from "#shared/layout/logo.tsx";
import head from "../head.module.css";
import door from "./start-screen.module.css";

/** Nobody ever reloads a terminal's screen, so the screen polls for changes. */
const useEstablishment = () =>
  useQuery({ ...establishmentQuery, refetchInterval: 60_000, networkMode: "always" }).data;

export function EstablishmentLogo() {
  const logo = useEstablishment()?.logo;
  return <span className={head.mark}>{logo ? <img src={logo.url} alt="" /> : <Logo size={32} />}</span>;
}

export function EstablishmentName() {
  const name = useEstablishment()?.name;
  return name === undefined ? null : (
    <div className={door.establishment} dir="auto">
      {name}
    </div>
  );
}
