export function installFormTools(): void;

export interface FormField {
  readonly label: string;
  /** `amount`, `number`, `text`, or the input's type. */
  readonly kind: string;
  readonly value: string;
  /** The form says that no draft keeps this field. */
  readonly isPrivate: boolean;
}

export interface FormState {
  readonly fields: readonly FormField[];
  readonly canSend: boolean;
  readonly alerts: readonly string[];
  readonly mistakes: readonly {
    readonly label: string;
    /** The error that `aria-describedby` ties to the field. */
    readonly message: string;
    readonly isInSight: boolean;
    readonly hasFocus: boolean;
  }[];
}

/** A form goes by the labels of its fields. Only the topmost drawer or menu counts, if one is open. */
export interface FormTools {
  listButtons(): string[];
  press(label: string): boolean;
  listForms(): string[];
  read(form: string): FormState | undefined;
  /** Null leaves a field as it is. */
  type(input: readonly [form: string, values: readonly (string | null)[]]): void;
  /** Returns false if the form's button is disabled. */
  send(form: string): boolean;
}
