import { Button } from 'antd'
import type { KeyboardEvent, ReactElement } from 'react'
import { announcementLimits as limits, correctAnnouncement, putAnnouncement } from '#contract/administration/announcements'
import { organisationKinds } from '#contract/directory/organisations'
import { roleNames } from '#contract/roles'
import { addDays } from '#rules'
import { call } from '../../../shared/client.ts'
import { formatDateTime, momentAt } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { AttachmentsField } from '../../ui/field/AttachmentsField.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { MomentField } from '../../ui/field/MomentField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { AudienceFields, type Sent, useDefaultAudience } from './AudienceFields.tsx'

interface Values extends Pick<Sent, 'title' | 'text' | 'files' | 'dueOn' | 'allowsForwarding' | 'note'> {
  /** One value, so that a merge cannot pair one user's ids with the other's names. */
  recipients: Pick<Sent, 'audience' | 'organisations'>
  isDraft: boolean
  isScheduled: boolean
  sendAt: string
  version: number | undefined
}

interface AnnouncementFormProps {
  id: string
  saved?: Sent
  onDone: () => void
  onLeave: () => void
}

/** Enter in the title or a date must not send an unfinished notice to every organisation, and Ctrl-S only saves a draft. */
function preventImplicitSubmit(event: KeyboardEvent): void {
  if (event.key === 's' && (event.ctrlKey || event.metaKey)) {
    event.preventDefault()
    event.stopPropagation()
    event.currentTarget.querySelector<HTMLElement>('[data-saves-draft]')?.click()
  }
  if (event.key === 'Enter' && !event.ctrlKey && !event.metaKey && event.target instanceof HTMLInputElement && event.target.type !== 'file')
    event.preventDefault()
}

/** Writes a new announcement, edits an unsent one, or corrects a sent one. */
export function AnnouncementForm({ id, saved, onDone, onLeave }: AnnouncementFormProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const params = { announcementId: id }
  const corrects = saved?.state === 'SENT'
  const tomorrow = momentAt(addDays(useToday(), 1), '09:00')
  const blank = { title: '', text: '', files: [], dueOn: null, allowsForwarding: true, note: '', ...useDefaultAudience() }
  function toValues(from?: Sent): Values {
    const { title, text, files, dueOn, allowsForwarding, note, audience, organisations } = from ?? blank
    const schedule = { isDraft: false, isScheduled: Boolean(from?.sendAt), sendAt: from?.sendAt ?? tomorrow }
    return {
      title,
      text,
      files,
      dueOn,
      allowsForwarding,
      note,
      recipients: { audience, organisations },
      ...schedule,
      version: from?.version,
    }
  }
  const formatRecipients = ({ audience, organisations }: Values['recipients']): string =>
    [
      organisations.length === 0
        ? [t(audience.includesBelow ? 'announcements.audience.all' : 'announcements.audience.direct')]
        : [...organisations.map(({ name }) => name), ...(audience.includesBelow ? [t('announcements.audience.includesBelow')] : [])],
      audience.kinds.map((kind) => t(organisationKinds.words[kind])),
      audience.roles.map((role) => t(roleNames.words[role])),
    ]
      .flat()
      .join('\n')
  const draft = useDraft(`announcement.${id}`, toValues(saved))
  const { value, change } = draft
  const action = useAsyncAction((values: Values) => {
    const { title, text, dueOn, files, version, note, recipients, allowsForwarding, isDraft, isScheduled, sendAt } = values
    const content = { title, text, dueOn, fileIds: files.map(({ fileId }) => fileId) }
    if (corrects) return call(correctAnnouncement, { params, body: { ...content, note, version: version ?? 0 } })
    return call(putAnnouncement, {
      params,
      body: { ...content, audience: recipients.audience, allowsForwarding, isDraft, version, sendAt: isScheduled ? sendAt : null },
    })
  })
  const label = t(corrects ? 'announcements.correct' : saved ? 'announcements.edit' : 'announcements.create')
  return (
    <section className="card announcement-editor" onKeyDownCapture={preventImplicitSubmit}>
      <h2>{label}</h2>
      <Form<Values, Sent>
        label={label}
        draft={draft}
        action={action}
        onSend={action.run}
        onDone={onDone}
        onLeave={onLeave}
        conflictLabels={{
          recipients: { label: t('announcements.audience.title'), format: formatRecipients },
          sendAt: { label: t('announcements.sendAt'), format: (moment) => formatDateTime(moment, language) },
        }}
        submitLabel={t(corrects ? 'announcements.sendCorrection' : value.isScheduled ? 'announcements.schedule' : 'announcements.send')}
        renderMore={(send) =>
          !corrects && (
            <Button data-saves-draft onClick={() => send({ isDraft: true })}>
              {t('announcements.saveDraft')}
            </Button>
          )
        }
        fields={{
          title: { type: 'text', label: t('announcements.title'), longest: limits.title, wide: true },
          text: { type: 'text', label: t('announcements.text'), longest: limits.text, lines: 6, wide: true },
          files: {
            type: 'own',
            label: t('announcements.files'),
            hint: t('announcements.filesHint', { max: limits.files }),
            sentAs: 'fileIds',
            wide: true,
            field: <AttachmentsField allowsOffice files={value.files} onFiles={(files) => change({ files })} />,
          },
          dueOn: { type: 'day', label: t('announcements.dueOptional') },
          allowsForwarding: !corrects && { type: 'yes/no', label: t('announcements.allowsForwarding') },
          isScheduled: !corrects && { type: 'yes/no', label: t('announcements.isScheduled') },
          sendAt: !corrects &&
            value.isScheduled && {
              type: 'own',
              label: t('announcements.sendAt'),
              field: <MomentField value={value.sendAt} onMoment={(sendAt) => change({ sendAt })} />,
            },
          note: corrects && {
            type: 'text',
            label: t('announcements.correctionNote'),
            hint: t('announcements.correctionHint'),
            longest: limits.note,
            wide: true,
          },
        }}
      >
        {!corrects && <AudienceFields value={value.recipients} onChange={(recipients) => change({ recipients })} />}
      </Form>
    </section>
  )
}
