/** Pages for field workers: reports assigned to their unit, and a form to finish one with a photo from the site. Works offline. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { Link, useSearch } from 'wouter'
import type { z } from 'zod'
import { getCaseFile } from '#contract/core/caseDocuments'
import { getReport, reportCounts, type ReportRow } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { metresBetween } from '#procedures'
import { type HandlingUnit, handlingUnits } from '#procedures/reports'
import { callForFile } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation, useIsSaving } from '../../../shared/query.ts'
import { toReportMarks, reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { BeforeAfter, LatestNote, ReportTimeline } from '../../../shared/public-services/reports/ReportTimeline.tsx'
import { OrganisationPostScope, useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { assignedReportKey, useAssignedReports } from './useAssignedReports.ts'
import { Photos } from './Photos.tsx'
import {
  deleteReportItem,
  type WorkUpdate,
  type CachedReport,
  lacksSentUpdate,
  newStoredItem,
  saveReportItem,
  useReportStore,
  workSteps,
} from './reportStore.ts'

type Row = z.output<typeof ReportRow>

const isWorkStep = (step: string): step is WorkUpdate['step'] => workSteps.some((each) => each === step)

export function AssignedReportsPage({ caseId }: { caseId: string | undefined }) {
  const { post } = useSession()
  const organisationId = new URLSearchParams(useSearch()).get('of') ?? post?.organisationId ?? ''
  return (
    <OrganisationPostScope organisationId={organisationId}>
      {caseId === undefined ? (
        <AssignedReportList organisationId={organisationId} />
      ) : (
        <AssignedReportDetail organisationId={organisationId} caseId={caseId} />
      )}
    </OrganisationPostScope>
  )
}

function AssignedReportList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const { things = [] } = useReportStore()
  const formatStatus = ({ id, late, dueAt }: Row) =>
    things.some((item) => item.id === id && item.waits)
      ? t('reports.waits')
      : late
        ? t('reports.late')
        : dueAt && t('reports.by', { moment: formatDateTime(dueAt, language) })
  return (
    <Page title={t('reports.title')} back="/">
      <QueryBoundary request={useAssignedReports(organisationId)}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="nothing">{t('reports.none')}</p>
          ) : (
            <LinkList
              rows={items.map((row) => ({
                href: `/reports/${row.id}?of=${organisationId}`,
                name: [reportCategoryName(row.category), row.address].filter(Boolean).join(' · '),
                note: [row.reopened && t(reportCounts.words.reopened), row.areaName, formatStatus(row)].filter(Boolean).join(' · '),
              }))}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function AssignedReportDetail(params: { organisationId: string; caseId: string }) {
  const t = useT()
  const { organisationId, caseId } = params
  const queries = useQueryClient()
  const request = useOperation(getReport, { params })
  const job = useReportStore().things?.find((item): item is CachedReport => item.id === assignedReportKey(caseId))
  const report = request.data ?? job?.report
  // The list is cached on the device, so it is a fallback when offline.
  const listed = useAssignedReports(organisationId).data?.items.find(({ id }) => id === caseId)
  const row = report?.row ?? listed
  const fix = useReportStore().things?.find((item): item is WorkUpdate => item.id === caseId)
  const waits = fix?.waits === true
  const isSent = row !== undefined && lacksSentUpdate(row)
  const mayAct = !waits && !isSent
  useEffect(() => {
    if (!waits) return undefined
    window.scrollTo(0, 0)
    // A first read that has hung since the outage would not be repeated, and its timeout would show the phone as offline.
    return () => void queries.cancelQueries({ type: 'active' }).then(() => queries.invalidateQueries())
  }, [waits, queries])
  const fetch = async (fileId: string) => job?.files[fileId] ?? callForFile(getCaseFile, { params: { ...params, fileId } })
  const steps = report?.whole.steps
  const mayFix = steps?.some(({ step }) => step === 'fix') ?? ['ASSIGNED', 'POSTPONED'].includes(row?.state ?? '')
  return (
    <Page title={row === undefined ? t('reports.title') : reportCategoryName(row.category)} back="/reports">
      <QueryBoundary request={{ ...request, data: row }}>
        {(loaded) => (
          <>
            <section className="card stands" data-report-state={loaded.state}>
              <h2>{t(waits ? 'reports.waits' : isSent ? 'reports.sent' : loaded.stateWords)}</h2>
              {!isSent && report?.story.now && <p className={loaded.late ? 'late' : 'note'}>{t(report.story.now)}</p>}
              <p className="prose">{report?.story.what ?? loaded.words}</p>
              <p className="note">{[loaded.areaName, loaded.address, report?.grid].filter(Boolean).join(' · ')}</p>
              {report && <BeforeAfter story={report.story} fetch={fetch} />}
              {report && <LatestNote story={report.story} />}
            </section>
            {mayAct && (mayFix || fix !== undefined) && (
              <WorkStepForm row={loaded} organisationId={organisationId} kept={fix} closes={report?.closes} steps={steps ?? []} />
            )}
            <div className="acts">
              {steps
                ?.filter(({ step }) => !isWorkStep(step) && mayAct)
                .map(({ step, words, quiet }) => (
                  <Link
                    key={step}
                    className={quiet ? 'button outline small' : 'button'}
                    href={`/cases/${caseId}?of=${organisationId}&step=${step}`}
                  >
                    {t(words)}
                  </Link>
                ))}
            </div>
            {loaded.spot !== null && <MapView label={t('reports.near.map')} area={loaded.areaCode} marks={toReportMarks([loaded])} />}
            {report && (
              <section className="card">
                <ReportTimeline story={report.story} fetch={fetch} />
              </section>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

/**
 * Warn if a photo was taken further than this from the report's location. The check runs on the device; the photo's location is never sent.
 */
const maxPhotoDistanceMetres = 200

function WorkStepForm({
  row,
  organisationId,
  kept,
  closes,
  steps,
}: {
  row: Row
  organisationId: string
  kept: WorkUpdate | undefined
  closes: string | undefined
  steps: ReturnsOf<typeof getReport>['whole']['steps']
}) {
  const t = useT()
  const { post } = useSession()
  const isReading = useIsSaving()
  const change = (part: Partial<WorkUpdate>) =>
    void saveReportItem({
      kind: 'fix',
      ...newStoredItem(row.id),
      entryId: newId(),
      step: 'fix',
      to: '',
      until: '',
      note: '',
      photos: [],
      ...kept,
      postId: post?.id ?? '',
      organisationId,
      seen: row.entries,
      refused: undefined,
      ...part,
    })
  const { step = 'fix', note = '', to = '', until = '', photos = [], refused } = kept ?? {}
  const isFix = step === 'fix'
  const stepLabel = t(steps.find((one) => one.step === step)?.words ?? 'reports.fix.done')
  const isIncomplete = note.trim() === '' || (step === 'notOurs' && to === '') || (step === 'postpone' && until === '')
  const metres = Math.max(0, ...photos.map(({ spot }) => (spot && row.spot ? metresBetween(spot, row.spot) : 0)))
  return (
    <section className="card">
      <h2>{isFix ? t('reports.fix.title') : stepLabel}</h2>
      {isFix && <Photos photos={photos} onChange={(next) => change({ photos: next })} />}
      {isFix && metres > maxPhotoDistanceMetres && (
        <p className="late" role="alert">
          {t('reports.fix.far', { metres: Math.round(metres / 10) * 10 })}
        </p>
      )}
      <Fields<Pick<WorkUpdate, 'note' | 'to' | 'until'>>
        fields={{
          note: {
            type: 'text',
            label: t(isFix ? 'reports.fix.note' : step === 'tell' ? 'reports.fix.how' : 'reports.fix.why'),
            hint: !isFix ? undefined : closes && `${t('reports.closes')}: ${closes}`,
            lines: 2,
            longest: 1000,
          },
          to: step === 'notOurs' && {
            type: 'one of',
            label: t('reports.fix.to'),
            none: t('reports.fix.choose'),
            options: Object.keys(handlingUnits),
            nameOf: (unit) => t(handlingUnits[unit as HandlingUnit]),
          },
          until: step === 'postpone' && { type: 'day', label: t('reports.fix.until') },
        }}
        value={{ note, to, until }}
        change={change}
      />
      {refused !== undefined && (
        <p className="wrong" role="alert">
          {refused}
        </p>
      )}
      <button type="button" className="button wide" disabled={isIncomplete || isReading} onClick={() => change({ waits: true })}>
        {stepLabel}
      </button>
      <div className="acts">
        {steps.map(({ step: other, words }) =>
          isWorkStep(other) && other !== step ? (
            <button key={other} type="button" className="button outline small" onClick={() => change({ step: other })}>
              {t(words)}
            </button>
          ) : null,
        )}
      </div>
      {kept !== undefined && (
        <button type="button" className="text quiet more" onClick={() => void deleteReportItem(row.id)}>
          {t('reports.discard')}
        </button>
      )}
    </section>
  )
}
