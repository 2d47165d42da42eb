/** Every progress line begins with this text. */
export const progressPrefix: string

/** Shows progress: in a terminal as one line that updates every second, in a file or pipe as a new line every 20 seconds. */
export class ProgressLine {
  /** @param output default: standard output */
  constructor(output?: { isTTY?: boolean; write(text: string): unknown })
  /** Whether the output is a terminal that can redraw a line. */
  readonly isInteractive: boolean
  /** Shows the text now, in place of an earlier one, and asks for it again at each update. */
  show(getText: () => string): void
  /** Prints a permanent line above the progress line. */
  print(line: string): void
  /** Erases the progress line and stops its updates. */
  hide(): void
}
