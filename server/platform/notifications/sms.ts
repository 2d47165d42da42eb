/** The interface between the code that writes text messages and the gateway that sends them. */
import type { Context } from '../db/context.ts'

/** What a message says. Chinese providers take a registered template with values; a plain gateway takes the text. */
export interface SmsContent {
  template: string
  values: Record<string, string>
  /** The whole message, without the signature. */
  text: string
  /** The personal link in `text`, as path and fragment. Providers forbid it, so their templates carry a short code instead. */
  link?: string
}

/** `id` stays the same over all tries of one message. */
export type SmsMessage = SmsContent & { id: string }

/**
 * RETRY: not sent, try later. REFUSED: this message will never be sent. BROKEN: the account or the settings need an administrator.
 * UNKNOWN: no answer came; the message may have been sent, so it is not sent again.
 */
export type SmsOutcome = 'ACCEPTED' | 'RETRY' | 'REFUSED' | 'BROKEN' | 'UNKNOWN'

/** What the current provider allows for sign-in codes. */
export interface SmsLimits {
  /** Seconds between two codes to one number. */
  codeIntervalSeconds: number
  /** Whether a code may have more than six digits. */
  longCodes: boolean
}

export const noSmsLimits: SmsLimits = { codeIntervalSeconds: 0, longCodes: true }

export interface SmsGateway {
  /** Sends one message, within 30 seconds. No outcome counts as ACCEPTED, and an exception as RETRY. */
  send(phone: string, text: string, message: SmsMessage): Promise<SmsOutcome | void>
  /** Undefined while there is no provider. A gateway without this method is always available and has no limits. */
  limits?(ctx: Context): Promise<SmsLimits | undefined>
}

/** Sends one message and never throws. */
export const sendSms = (gateway: SmsGateway, phone: string, message: SmsMessage): Promise<SmsOutcome> =>
  gateway.send(phone, message.text, message).then(
    (outcome) => outcome ?? 'ACCEPTED',
    () => 'RETRY',
  )

/** Whether the message was certainly not sent and may succeed later. */
export const isWorthRetrying = (outcome: SmsOutcome): boolean => outcome === 'RETRY' || outcome === 'BROKEN'
