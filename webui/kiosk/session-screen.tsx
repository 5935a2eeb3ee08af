// Maps each state of a user's session to its screen. A new state fails to compile until it has a screen.
import { type ReactElement, useState } from "react";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { CopierKeys, CopierScreen } from "./copier.tsx";
import { SessionKeys } from "./input/session-keys.tsx";
import { OptionsScreen } from "./jobs/choices.tsx";
import { DeletionScreen, PriceChangedScreen } from "./jobs/confirmations.tsx";
import { JobScreen, NumberEntryScreen } from "./jobs/job.tsx";
import { EmptyList, JobListScreen } from "./jobs/list.tsx";
import { PayerScreen } from "./jobs/payer.tsx";
import { PrinterChoice } from "./jobs/printer-choice.tsx";
import { PreparingScreen, PrintingScreen, RestScreen, StoppedScreen } from "./jobs/printing.tsx";
import { QuestionScreen } from "./jobs/question.tsx";
import { ResultScreen } from "./jobs/result.tsx";
import { CardSaleScreen } from "./money/card-sale.tsx";
import { CardPaymentScreen, ChangeScreen } from "./money/paying.tsx";
import { MessageScreen, NoticeScreen, OpeningScreen } from "./notice.tsx";
import { type KioskView, type Remedy, type SessionState, stageOf } from "./screens.ts";
import { useServices } from "./services.tsx";

const SecretScreen = lazyComponent(() => import("./jobs/unlock-document.tsx").then((file) => file.default));

interface SessionScreenProps {
  readonly screen: SessionState;
  readonly view: KioskView;
}

export default function SessionScreen({ screen, view }: SessionScreenProps) {
  // What was opened or ticked on one screen is not carried to the next, nor to the next person.
  return <FramedScreen key={`${screen.state} ${screen.person}`} screen={screen} view={view} />;
}

function FramedScreen({ screen, view }: SessionScreenProps) {
  const [isChoosing, setChoosing] = useState(false);
  const [ticked, setTicked] = useState<Remedy>();
  const { keys, panel } = useServices(screen, view);
  // Nothing prints while a service hides the list and its warnings.
  const { order: _hidden, ...withoutOrder } = screen;
  const remedy =
    screen.state === "job" ? screen.ways?.find(({ change }) => change.way === ticked?.change.way) : undefined;
  if (screen.state === "list" && screen.forCopies && !panel)
    return (
      <>
        <CopierScreen screen={screen} />
        <CopierKeys screen={screen} />
      </>
    );
  return (
    <>
      {isChoosing && screen.order ? (
        <PrinterChoice order={screen.order} chosen={screen.at ?? []} close={() => setChoosing(false)} />
      ) : (
        (panel ?? <Body screen={screen} services={keys} view={view} remedy={remedy} choose={setTicked} />)
      )}
      <SessionKeys
        screen={panel ? withoutOrder : screen}
        remedy={remedy}
        isChoosing={isChoosing}
        setChoosing={setChoosing}
      />
    </>
  );
}

interface BodyProps extends SessionScreenProps {
  readonly services: readonly ReactElement[];
  readonly remedy: Remedy | undefined;
  readonly choose: (remedy: Remedy | undefined) => void;
}

function Body({ screen, view, services, remedy, choose }: BodyProps) {
  switch (screen.state) {
    case "opening":
      return <OpeningScreen screen={screen} />;
    case "told":
      return <MessageScreen screen={screen} />;
    case "list":
      return screen.jobs === 0 ? (
        <EmptyList screen={screen} services={services} portal={view.portal} />
      ) : (
        <JobListScreen screen={screen} services={services} />
      );
    case "job":
      return <JobScreen screen={screen} remedy={remedy} choose={choose} />;
    case "payer":
      return <PayerScreen screen={screen} />;
    case "choices":
      return <OptionsScreen screen={screen} />;
    case "copies":
    case "pages":
      return <NumberEntryScreen screen={screen} />;
    case "secret":
      return <SecretScreen screen={screen} />;
    case "basket":
      return screen.stop ? (
        <RestScreen screen={screen} stop={screen.stop} />
      ) : (
        <JobListScreen screen={screen} services={services} />
      );
    case "change":
      return <ChangeScreen screen={screen} />;
    case "card-sale":
      return <CardSaleScreen screen={screen} />;
    case "paying":
      return <CardPaymentScreen screen={screen} />;
    case "deleting":
      return <DeletionScreen screen={screen} />;
    case "notice":
      return <NoticeScreen screen={screen} />;
    case "releasing":
      return screen.preparing ? <PreparingScreen /> : <PrintingScreen screen={screen} />;
    case "stopped":
      return <StoppedScreen screen={screen} />;
    case "price-changed":
      return <PriceChangedScreen screen={screen} />;
    case "question":
      return <QuestionScreen key={stageOf(screen)} screen={screen} />;
    case "result":
      return <ResultScreen screen={screen} />;
    default:
      return screen satisfies never;
  }
}
