/** What only this phone knows about the user's replies. */
import { putReply } from '#contract/administration/forms'
import type { BodyIn } from '#contract/operation'
import { type FillableForm, fillableKey } from '../../../shared/administration/forms/forms.ts'
import type { PendingCommand } from '../../../shared/offline/syncProtocol.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useEncryptedValue } from '../../ui/useEncryptedValue.ts'

export interface UnsentReply extends BodyIn<typeof putReply> {
  id: string
  state: 'queued' | 'rejected'
}

const toUnsent = ({ operation, params, body }: PendingCommand, state: UnsentReply['state']): UnsentReply[] =>
  operation === putReply.id ? [{ ...(body as BodyIn<typeof putReply>), id: params['replyId'] ?? '', state }] : []

/** Lists the replies in the outbox, and those that the server rejected. */
export function useUnsentReplies(): UnsentReply[] {
  const { waiting, told } = useSync()
  return [
    ...waiting.flatMap((command) => toUnsent(command, 'queued')),
    ...told.flatMap(({ act, receipt }) => (receipt.outcome === 'REFUSED' ? toUnsent(act, 'rejected') : [])),
  ]
}

export const isReplyTo = (reply: UnsentReply, form: FillableForm): boolean =>
  reply.formId === form.id && reply.organisationId === form.organisationId

/** The key under which `ShortForm` stores the draft of a new reply. */
export const draftKeyOf = (form: FillableForm): string => `case.${fillableKey(form)}`

/** The ids of the anonymous surveys that the user has answered, which the server cannot know. */
export const useAnsweredSurveys = (): ReturnType<typeof useEncryptedValue<string[]>> => useEncryptedValue<string[]>('answered surveys')
