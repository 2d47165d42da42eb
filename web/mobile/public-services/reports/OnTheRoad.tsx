/** Pages for field workers: reports assigned to their unit, and a form to finish one with a photo from the site. Works offline. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { Link, useSearch } from 'wouter'
import type { z } from 'zod'
import { getCaseFile } from '#contract/core/caseDocuments'
import { getReport, reportCounts, type ReportRow } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { metresBetween } from '#procedures'
import { type Unit, units } from '#procedures/reports'
import { callForFile } from '../../../shared/client.ts'
import { showMoment } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation, useSending } from '../../../shared/query.ts'
import { marksOf, nameOf } from '../../../shared/public-services/reports/marks.ts'
import { BeforeAfter, LastSaid, Line } from '../../../shared/public-services/reports/Story.tsx'
import { InPostAt, useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { jobId, useJobs } from './jobs.ts'
import { Photos } from './Photos.tsx'
import { drop, type Fix, type Job, newThing, put, usePocket, workSteps } from './reportStore.ts'

type Row = z.output<typeof ReportRow>

const isWork = (step: string): step is Fix['step'] => workSteps.some((each) => each === step)

export function OnTheRoad({ caseId }: { caseId: string | undefined }) {
  const { post } = useSession()
  const organisationId = new URLSearchParams(useSearch()).get('of') ?? post?.organisationId ?? ''
  return (
    <InPostAt organisationId={organisationId}>
      {caseId === undefined ? <Round organisationId={organisationId} /> : <One organisationId={organisationId} caseId={caseId} />}
    </InPostAt>
  )
}

function Round({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const { things = [] } = usePocket()
  const stands = ({ id, late, dueAt }: Row) =>
    things.some((thing) => thing.id === id && thing.waits)
      ? t('reports.waits')
      : late
        ? t('reports.late')
        : dueAt && t('reports.by', { moment: showMoment(dueAt, language) })
  return (
    <Page title={t('reports.title')} back="/">
      <QueryBoundary asked={useJobs(organisationId)}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="nothing">{t('reports.none')}</p>
          ) : (
            <Rows
              rows={items.map((row) => ({
                href: `/reports/${row.id}?of=${organisationId}`,
                name: [nameOf(row.category), row.address].filter(Boolean).join(' · '),
                note: [row.reopened && t(reportCounts.words.reopened), row.areaName, stands(row)].filter(Boolean).join(' · '),
              }))}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function One(params: { organisationId: string; caseId: string }) {
  const t = useT()
  const { organisationId, caseId } = params
  const queries = useQueryClient()
  const request = useOperation(getReport, { params })
  const job = usePocket().things?.find((thing): thing is Job => thing.id === jobId(caseId))
  const report = request.data ?? job?.report
  // The list is cached on the device, so it is a fallback when offline.
  const listed = useJobs(organisationId).data?.items.find(({ id }) => id === caseId)
  const row = report?.row ?? listed
  const fix = usePocket().things?.find((thing): thing is Fix => thing.id === caseId)
  const waits = fix?.waits === true
  useEffect(() => {
    if (!waits) return undefined
    window.scrollTo(0, 0)
    return () => void queries.invalidateQueries()
  }, [waits, queries])
  const fetch = async (fileId: string) => job?.files[fileId] ?? callForFile(getCaseFile, { params: { ...params, fileId } })
  const steps = report?.whole.steps
  const mayFix = steps?.some(({ step }) => step === 'fix') ?? ['ASSIGNED', 'POSTPONED'].includes(row?.state ?? '')
  return (
    <Page title={row === undefined ? t('reports.title') : nameOf(row.category)} back="/reports">
      <QueryBoundary asked={{ ...request, data: row }}>
        {(shown) => (
          <>
            <section className="card stands">
              <h2>{t(waits ? 'reports.waits' : shown.stateWords)}</h2>
              {report?.story.now && <p className={shown.late ? 'late' : 'note'}>{t(report.story.now)}</p>}
              <p className="prose">{report?.story.what ?? shown.words}</p>
              <p className="note">{[shown.areaName, shown.address, report?.grid].filter(Boolean).join(' · ')}</p>
              {report && <BeforeAfter story={report.story} fetch={fetch} />}
              {report && <LastSaid story={report.story} />}
            </section>
            {!waits && (mayFix || fix !== undefined) && (
              <Fixing row={shown} organisationId={organisationId} kept={fix} closes={report?.closes} steps={steps ?? []} />
            )}
            <div className="acts">
              {steps
                ?.filter(({ step }) => !isWork(step) && !waits)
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
            {shown.spot !== null && <MapView label={t('reports.near.map')} area={shown.areaCode} marks={marksOf([shown])} />}
            {report && (
              <section className="card">
                <Line story={report.story} fetch={fetch} />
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
const nearMetres = 200

function Fixing({
  row,
  organisationId,
  kept,
  closes,
  steps,
}: {
  row: Row
  organisationId: string
  kept: Fix | undefined
  closes: string | undefined
  steps: ReturnsOf<typeof getReport>['whole']['steps']
}) {
  const t = useT()
  const { post } = useSession()
  const isReading = useSending()
  const change = (part: Partial<Fix>) =>
    void put({
      kind: 'fix',
      ...newThing(row.id),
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
  const called = t(steps.find((one) => one.step === step)?.words ?? 'reports.fix.done')
  const lacks = note.trim() === '' || (step === 'notOurs' && to === '') || (step === 'postpone' && until === '')
  const metres = Math.max(0, ...photos.map(({ spot }) => (spot && row.spot ? metresBetween(spot, row.spot) : 0)))
  return (
    <section className="card">
      <h2>{isFix ? t('reports.fix.title') : called}</h2>
      {isFix && <Photos photos={photos} onChange={(next) => change({ photos: next })} />}
      {isFix && metres > nearMetres && (
        <p className="late" role="alert">
          {t('reports.fix.far', { metres: Math.round(metres / 10) * 10 })}
        </p>
      )}
      <Fields<Pick<Fix, 'note' | 'to' | 'until'>>
        asks={{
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
            options: Object.keys(units),
            nameOf: (unit) => t(units[unit as Unit]),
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
      <button type="button" className="button wide" disabled={lacks || isReading} onClick={() => change({ waits: true })}>
        {called}
      </button>
      <div className="acts">
        {steps.map(({ step: other, words }) =>
          isWork(other) && other !== step ? (
            <button key={other} type="button" className="button outline small" onClick={() => change({ step: other })}>
              {t(words)}
            </button>
          ) : null,
        )}
      </div>
      {kept !== undefined && (
        <button type="button" className="text quiet more" onClick={() => void drop(row.id)}>
          {t('reports.discard')}
        </button>
      )}
    </section>
  )
}
