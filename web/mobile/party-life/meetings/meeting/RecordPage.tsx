/**
 * Form for the meeting record: times, host, and the discussion and decisions for each agenda item. It is prefilled from the plan. Every
 * keystroke is saved on the device until the record is submitted.
 */
import { useLocation } from 'wouter'
import { listNotifications } from '#contract/portal/notifications'
import { putRecord } from '#contract/party-life/record'
import { same } from '#contract/portal/merge'
import { call } from '../../../../shared/client.ts'
import { dayOf, timeOf } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { withRecordDefaults } from '../../../../shared/offline/defaults.ts'
import { getSyncState } from '../../../../shared/offline/syncState.ts'
import { useAsyncAction, useIsSaving, useOperation } from '../../../../shared/query.ts'
import {
  normalizeSnapshot,
  newItem,
  type RecordValues,
  useSavedRecord,
  useRecordForm,
  snapshotRecord,
} from '../../../../shared/party-life/meetings/record.ts'
import { useSession } from '../../../../shared/session.tsx'
import { actionableNotificationsQuery } from '../../../../shared/tasks.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { type RejectedCommand, useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { DecisionLinks } from '../../../../shared/party-life/decisions/DecisionLinks.tsx'
import { Contributions } from './Contributions.tsx'
import { useDraft } from './draft.ts'
import { type GatheringPath, gatheringHref, useLatestGathering } from './gathering.ts'
import { PhotosField } from './Photos.tsx'
import { discardKeptFile } from '../../../../shared/offline/keepFile.ts'
import { applyPhotoChanges, type PhotoChanges } from './photoStore.ts'
import { RecordAttendance } from './RecordAttendance.tsx'
import { RecordItem, Speeches } from './RecordItem.tsx'
import { WithGathering } from './WithGathering.tsx'
import { RecordConflict } from '../../../../shared/party-life/meetings/GatheringConflict.tsx'
import { focusConflict } from '../../../../shared/form/ConflictTable.tsx'
import { FormPage } from '../../../ui/form/Form.tsx'

export function RecordPage(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.record.title')}>
      {(gathering) => <RecordForm gathering={gathering} />}
    </WithGathering>
  )
}

/** Returns the planned end if it has passed. Otherwise returns null, and the user must enter the end. */
const getDefaultEnd = ({ plannedEnd }: Gathering, now: string) =>
  plannedEnd !== null && Date.parse(plannedEnd) <= Date.parse(now) ? plannedEnd : null

function RecordForm({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  const { me } = useSession()
  const [, navigate] = useLocation()
  const { organisationId, id: gatheringId } = gathering
  const rejected = useRejectedCommand(putRecord, { gatheringId })
  const saving = useAsyncAction<void, boolean>(save)
  const findLatest = useLatestGathering()
  const isBusy = useIsSaving()
  const problem = saving.problem ?? rejected?.problem ?? null
  const correctionRequest = useOperation(listNotifications, actionableNotificationsQuery).data?.items.find(
    ({ kind, href }) => kind === 'meetings.toCorrect' && href.includes(gatheringId),
  )
  const savedRecord: RecordValues & PhotoChanges = { ...useSavedRecord(gathering, getDefaultEnd), addedPhotos: [], removedPhotos: [] }
  const draft = useDraft(`record.${gatheringId}`, me.accountId, savedRecord, rejected && restoreRejectedRecord(rejected, gathering))
  const recording = useRecordForm(gathering, draft, problem)
  const { record, change, fields, items, votes, error, isOvertaken } = recording
  const canEdit = gathering.may.includes('record')
  const back = gatheringHref(gathering)

  const isSaved = (fileId: string) => gathering.files.some((file) => file.fileId === fileId)

  /** @returns false if another user has saved first, so that the user must see their changes before signing */
  async function save(): Promise<boolean> {
    const latest = await findLatest(gathering)
    if (latest !== undefined && !same(record.upon, snapshotRecord(latest))) {
      // Keep the shown values as a draft, even if the user has typed nothing.
      change(record)
      return false
    }
    const params = { organisationId, gatheringId }
    const fileIds = applyPhotoChanges(gathering.files, draft.value)
    const body = { ...recording.body(), fileIds }
    // Queue the text on its own first, because an offline package can carry it but not the photos.
    if ((!navigator.onLine || !getSyncState().reached) && !fileIds.every(isSaved))
      await call(putRecord, { params, body: { ...body, fileIds: fileIds.filter(isSaved) } })
    await call(putRecord, { params, body })
    for (const fileId of draft.value.removedPhotos) if (!isSaved(fileId)) discardKeptFile(fileId)
    return true
  }

  async function send(): Promise<void> {
    if (isOvertaken) return focusConflict()
    if (!(await saving.run())) return
    draft.clear()
    navigate(back, { replace: true })
  }

  return (
    <FormPage
      id="record"
      title={t('mobile.record.title')}
      back={back}
      aside={
        draft.changed && (
          <span className="saved" role="status">
            {t('mobile.record.kept')}
          </span>
        )
      }
      action={{ busy: isBusy, problem }}
      ready={canEdit}
      errorFields={['body']}
      note={
        <>
          {record.votes.length === 0 && <DecisionLinks record={gathering} />}
          <p className="note">{t('mobile.record.signNote')}</p>
        </>
      }
      submitLabel={t('mobile.record.save')}
      onSend={send}
    >
      {!canEdit && <p className="note">{t('mobile.record.closed')}</p>}
      {correctionRequest !== undefined && (
        <section className="card late-edge">
          <p>{localize(correctionRequest.body)}</p>
        </section>
      )}
      {isOvertaken && !saving.busy && <RecordConflict recording={recording} saved={savedRecord} />}
      {canEdit && <RecordAttendance gathering={gathering} />}
      <section className="card">
        <Fields value={record} change={change} error={error} fields={fields} />
      </section>

      <section className="card">
        <Fields
          value={record}
          change={change}
          error={error}
          fields={{
            minutes: {
              type: 'text',
              label: t('mobile.meeting.minutes'),
              hint: t('mobile.record.minutesHint'),
              longest: 50_000,
              lines: 4,
              dictated: true,
            },
          }}
        />
      </section>
      <PhotosField gathering={gathering} value={draft.value} change={draft.change} error={error('fileIds')} />

      <Contributions gathering={gathering} />
      <h2>{t('mobile.meeting.agenda')}</h2>
      {record.agenda.map((item, n) => (
        <RecordItem key={item.id} item={item} n={n} recording={recording} />
      ))}
      <button type="button" className="text more" onClick={() => items.add(newItem())}>
        <Icon name="plus" />
        {t('mobile.record.addItem')}
      </button>
      {record.speeches.some(({ itemId }) => itemId === null) && (
        <>
          <h2>{t('mobile.record.speeches')}</h2>
          <section className="card">
            <Speeches of={null} recording={recording} onVote={(title) => votes.begin(record.agenda[0]?.id ?? '', title)} />
          </section>
        </>
      )}
    </FormPage>
  )
}

/** Converts a rejected submission back to form values. */
function restoreRejectedRecord({ body, base }: RejectedCommand<typeof putRecord>, gathering: Gathering): RecordValues & PhotoChanges {
  const { actualStart, actualEnd, agenda, speeches, resolutions, fileIds, ...rest } = withRecordDefaults(body)
  const upon = base === undefined ? snapshotRecord(gathering) : normalizeSnapshot(base as RecordValues['upon'])
  return {
    ...rest,
    day: dayOf(new Date(actualStart)),
    from: timeOf(actualStart),
    until: timeOf(actualEnd),
    agenda,
    votes: resolutions.map((vote) => ({ ...vote, key: newId() })),
    speeches: speeches.map((speech) => ({ ...speech, key: newId() })),
    files: gathering.files,
    addedPhotos: fileIds.filter((fileId) => !gathering.files.some((file) => file.fileId === fileId)),
    removedPhotos: upon.fileIds.filter((fileId) => !fileIds.includes(fileId)),
    upon,
  }
}
