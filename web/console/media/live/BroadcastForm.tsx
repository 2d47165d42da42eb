/** Announces or changes a broadcast. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { broadcastAudiences, putBroadcast } from '#contract/media/live'
import { useFileUpload } from '../../../shared/core/cases/useFileUpload.ts'
import { dayOf, endAt, momentAt, timeOf } from '../../../shared/dates.ts'
import { useT } from '../../../shared/i18n.ts'
import type { Broadcast } from '../../../shared/media/live/broadcast.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { Form } from '../../ui/field/Form.tsx'

interface Values extends Pick<Broadcast, 'title' | 'speaker' | 'announcement' | 'audience' | 'standbyFileId'> {
  day: string
  from: string
  until: string
  version: number | undefined
}

function valuesOf(broadcast: Broadcast | undefined): Values {
  const { title = '', speaker = '', announcement = '', audience = 'MEMBERS', standbyFileId = null, control } = broadcast ?? {}
  const times =
    broadcast === undefined
      ? { day: dayOf(new Date()), from: '19:30', until: '20:30' }
      : { day: dayOf(new Date(broadcast.startsAt)), from: timeOf(broadcast.startsAt), until: timeOf(broadcast.endsAt) }
  return { title, speaker, announcement, audience, standbyFileId, ...times, version: control?.version }
}

interface BroadcastFormProps {
  params: { organisationId: string; broadcastId: string }
  /** Undefined for a new broadcast. */
  before?: Broadcast
  onDone: () => void
  onLeave: () => void
}

export function BroadcastForm({ params, before, onDone, onLeave }: BroadcastFormProps): ReactElement {
  const t = useT()
  const draft = useDraft(`broadcast.${params.broadcastId}`, valuesOf(before))
  const saving = useAction(putBroadcast)
  const upload = useFileUpload([], ([file]) => draft.change({ standbyFileId: file?.fileId ?? null }))
  return (
    <Form<Values, Broadcast>
      label={t(before === undefined ? 'live.new' : 'live.edit')}
      draft={draft}
      action={saving}
      ready={upload.sending === undefined}
      submitLabel={t(before === undefined ? 'live.publish' : 'live.save')}
      follows={[t('live.notifies')]}
      fields={{
        title: { type: 'text', label: t('live.name'), longest: 80, wide: true },
        speaker: { type: 'text', label: t('live.speaker'), longest: 60 },
        day: { type: 'day', label: t('live.day'), needed: true, sentAs: 'startsAt' },
        from: { type: 'time', label: t('live.from') },
        until: { type: 'time', label: t('live.until'), sentAs: 'endsAt' },
        audience: { type: 'one of', label: t('live.audience'), options: broadcastAudiences },
        announcement: { type: 'text', label: t('live.announcementOptional'), longest: 1000, lines: 4, wide: true },
      }}
      toldBelow={{ standbyFileId: t('live.standby.label') }}
      onSend={({ day, from, until, ...rest }) =>
        saving.run({ params, body: { ...rest, startsAt: momentAt(day, from), endsAt: endAt(day, from, until) } })
      }
      conflictLabels={{
        standbyFileId: { label: t('live.standby.label'), format: (id) => (id === null ? '' : t('formFields.conflict.changed')) },
      }}
      onDone={onDone}
      onLeave={onLeave}
    >
      <Field
        group
        label={t('live.standby.label')}
        hint={t('live.standby.hint')}
        error={upload.refused?.message ?? saving.problem?.of('body.standbyFileId')}
      >
        {draft.value.standbyFileId === null ? (
          <FileButton accept="image/jpeg,image/png" loading={upload.sending !== undefined} onFiles={(files) => void upload.send(files)}>
            {t('live.standby.upload')}
          </FileButton>
        ) : (
          <Button onClick={() => draft.change({ standbyFileId: null })}>{t('live.standby.remove')}</Button>
        )}
      </Field>
    </Form>
  )
}
