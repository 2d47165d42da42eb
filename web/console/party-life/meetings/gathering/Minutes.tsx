/** Editor for the minutes (记录). The draft is stored in this browser tab, and Ctrl-S saves it to the server. */
import { Button } from 'antd'
import { useRef } from 'react'
import { same } from '#contract/portal/merge'
import { putRecord } from '#contract/party-life/record'
import { proposedEnd } from '#rules'
import { type Gathering, useRefetchGathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { type RecordValues, useSavedRecord, useRecordForm, snapshotRecord } from '../../../../shared/party-life/meetings/record.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { AgendaMinutes } from './AgendaMinutes.tsx'
import { GatheringAttachments } from '../../../../shared/GatheringAttachments.tsx'
import { isPhoto } from '../../../../shared/party-life/meetings/PhotoGrid.tsx'
import { AttachmentsField } from '../../../ui/field/AttachmentsField.tsx'
import { Speeches } from './Speeches.tsx'
import { RecordConflict } from '../../../../shared/party-life/meetings/GatheringConflict.tsx'
import { focusConflict } from '../../../../shared/form/ConflictTable.tsx'
import { BaseForm } from '../../../../shared/form/BaseForm.tsx'

const endOf = ({ actualStart, plannedStart, plannedEnd }: Gathering, now: string) =>
  proposedEnd(actualStart ?? plannedStart, plannedEnd, now)

export function Minutes({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const toast = useToast()
  const form = useRef<HTMLFormElement>(null)
  const stored = useSavedRecord(gathering, endOf)
  const draft = useDraft<RecordValues>(`record.${gathering.id}`, stored)
  const putting = useGatheringMutation(gathering)
  const readAgain = useRefetchGathering()
  const { problem } = putting
  const recording = useRecordForm(gathering, draft, problem)
  const { record, change, fields, error, isOvertaken } = recording

  async function save() {
    if (form.current?.reportValidity() === false) return
    const latest = await readAgain(gathering)
    if (!same(record.upon, snapshotRecord(latest))) return focusConflict()
    await putting.run(putRecord, { body: recording.body(latest) })
    draft.clear()
    toast(t('console.minutes.saved'))
  }

  function drop() {
    draft.clear()
    toast(t('console.draft.dropped'), () => draft.set(record))
  }

  return (
    <BaseForm ref={form} className="minutes" noValidate action={putting} onSend={save} aria-label={t('console.minutes.title')}>
      <header>
        <h3>{t('console.minutes.title')}</h3>
      </header>
      {isOvertaken && <RecordConflict recording={recording} saved={stored} />}
      <fieldset>
        <Fields fields={fields} value={record} change={change} error={error} />
      </fieldset>
      <AgendaMinutes recording={recording} />
      <Speeches recordForm={recording} />
      <Fields
        fields={{
          minutes: {
            type: 'text',
            label: t('console.minutes.text'),
            hint: t('console.minutes.textHint'),
            longest: 50_000,
            lines: 4,
            wide: true,
          },
        }}
        value={record}
        change={change}
        error={error}
      />
      <GatheringAttachments
        gathering={{
          ...gathering,
          files: gathering.files.filter((saved) => isPhoto(saved) && record.files.some(({ fileId }) => fileId === saved.fileId)),
        }}
      />
      <AttachmentsField title={t('console.files.title')} files={record.files} onFiles={(files) => change({ files })} />
      <FormError problem={problem} except={['body.']} />
      <div className="buttons sticky">
        <Button
          type={draft.changed || gathering.state === 'IN_PROGRESS' ? 'primary' : 'default'}
          loading={putting.busy}
          onClick={() => form.current?.requestSubmit()}
        >
          {t('console.minutes.save')} <kbd>Ctrl S</kbd>
        </Button>
        <span className="quiet" role="status">
          {draft.changed
            ? t('console.draft.kept')
            : gathering.state === 'DRAFT_MINUTES'
              ? t('console.minutes.savedBy', { name: gathering.recorderName })
              : t('console.sign.note')}
        </span>
        {draft.changed && (
          <button type="button" className="link" onClick={drop}>
            {t('console.draft.drop')}
          </button>
        )}
      </div>
    </BaseForm>
  )
}
