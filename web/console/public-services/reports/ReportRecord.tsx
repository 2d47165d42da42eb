/** Detail pane of a report for its handler: photos, available steps, similar reports and the timeline. */
import { Button, Checkbox, Input } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { getCaseFile } from '#contract/core/caseDocuments'
import { numberInParts, takeStep } from '#contract/core/cases'
import { getReport, publishReport } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { sources } from '#contract/public-services/reports'
import { redactForPublic, type HandlingUnit, handlingUnits } from '#procedures/reports'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { callForFile } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useAction, useOperation } from '../../../shared/query.ts'
import { toReportMarks, reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { BeforeAfter, LatestNote, ReportTimeline } from '../../../shared/public-services/reports/ReportTimeline.tsx'
import '../../../shared/public-services/reports/translations.ts'
import { CaseSteps } from '../../core/cases/CaseSteps.tsx'
import { RevealReporter } from '../../core/cases/RevealReporter.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { RaiseReport } from '../../command/incidents/RaiseReport.tsx'
import { requestId } from '../../../shared/requestId.ts'

interface PartProps {
  params: { organisationId: string; caseId: string }
  report: ReturnsOf<typeof getReport>
}

export function ReportRecord(params: PartProps['params']) {
  return (
    <QueryBoundary request={useOperation(getReport, { params })}>
      {(report) => <ReportContent params={params} report={report} />}
    </QueryBoundary>
  )
}

function ReportContent({ params, report }: PartProps) {
  const t = useT()
  const { row, story, whole, opens, closes, grid, centre } = report
  const guide = useGuide(whole)
  const mayWhistle = usePermission()('read:organisation') && ['ASSIGNED', 'POSTPONED'].includes(row.state)
  const fetch = (fileId: string) => callForFile(getCaseFile, { params: { ...params, fileId } })
  const whistle = new URLSearchParams({
    kind: 'whistle',
    new: 'yes',
    'say.report': row.number,
    'say.what': `${row.areaName} ${reportCategoryName(row.category)}`,
  })
  return (
    <div className="stack" data-report-state={row.state}>
      <p>
        <b>{reportCategoryName(row.category)}</b> · {t(row.stateWords)}
      </p>
      {story.now !== null && <p className={story.late ? 'late' : 'quiet'}>{t(story.now)}</p>}
      {story.what !== '' && <p className="prose">{story.what}</p>}
      <BeforeAfter story={story} fetch={fetch} />
      <LatestNote story={story} />
      <DescriptionList
        facts={[
          [t('reports.place'), `${placeName(row.areaName)} ${story.address}`],
          grid !== null && [t('reports.grid'), grid],
          [
            t('reports.source'),
            [
              t(sources.words[row.source]),
              story.called,
              row.others > 0 && t('reports.others', { n: row.others }),
              row.repeats > 0 && t('reports.repeats', { n: row.repeats + 1 }),
            ]
              .filter(Boolean)
              .join(' · '),
          ],
          row.proposed === null ? [t('reports.closes'), closes] : [t('reports.opens'), opens],
          row.proposed !== null && [
            t('reports.book.title'),
            t('reports.proposed', { unit: t(handlingUnits[row.proposed as HandlingUnit]) }),
          ],
        ]}
      />
      {row.mentions && row.state === 'NEW' && <p className="inset">{t('reports.mentionsHow')}</p>}
      {guide !== undefined && (
        <CaseSteps
          organisationId={params.organisationId}
          whole={whole}
          guide={guide}
          known={{ category: row.category, ownership: row.ownership }}
        />
      )}
      {mayWhistle && <Link href={`/governing?${whistle.toString()}`}>{t('reports.whistle')}</Link>}
      {centre !== null && whole.end === null && !row.mentions && (
        <RaiseReport reportId={params.caseId} text={story.what} address={story.address} />
      )}
      {centre !== null && centre.alike.length > 0 && <SimilarReports params={params} report={report} />}
      {row.spot !== null && (
        <MapView label={t('reports.place')} area={row.areaCode} picked={row.spot} marks={toReportMarks(centre?.alike ?? [])} />
      )}
      <h3>{t('console.cases.happened')}</h3>
      <ReportTimeline story={story} fetch={fetch} />
      {centre !== null && whole.personal !== 'erased' && (
        <>
          <PublishForm params={params} report={report} />
          <RevealReporter {...params} />
        </>
      )}
      <p className="quiet">{numberInParts(row.number)}</p>
    </div>
  )
}

function SimilarReports({ params, report: { row, centre } }: PartProps) {
  const t = useT()
  const language = useLanguage()
  const merging = useAction(takeStep)
  const [confirmingId, setConfirmingId] = useState<string>()
  const merge = (original: string) =>
    merging.run({
      params: { ...params, entryId: requestId('duplicate', params, original, row.entries) },
      body: { step: 'duplicate', answers: { original }, seen: row.entries },
    })
  return (
    <>
      <h3>{t('reports.alike')}</h3>
      {centre?.alike.map(({ id, number, words, address, madeAt, stateWords, isOpen }) => (
        <div key={id} className="inset">
          <Link href={`/reports?view=all&report=${id}`}>{words || numberInParts(number)}</Link>
          <div className="apart">
            <small>{[address, formatDate(madeAt, language), t(stateWords)].filter(Boolean).join(' · ')}</small>
            {isOpen && row.state === 'NEW' && (
              <Button
                size="small"
                loading={merging.busy}
                onClick={() => (confirmingId === id ? void merge(number).catch(() => {}) : setConfirmingId(id))}
              >
                {t(confirmingId === id ? 'reports.mergeSure' : 'reports.merge')}
              </Button>
            )}
          </div>
        </div>
      ))}
      <FormError problem={merging.problem} />
    </>
  )
}

function PublishForm({ params, report: { row, story, centre } }: PartProps) {
  const t = useT()
  const toast = useToast()
  const publishing = useAction(publishReport)
  const { summary: publishedSummary = '', photoIds: published = [], publicVersion } = centre ?? {}
  const isPublic = publishedSummary !== '' || published.length > 0
  const draft = useDraft(`report.public.${params.caseId}`, {
    isPublic,
    summary: publishedSummary || redactForPublic(row.words),
    photos: published,
    version: publicVersion,
  })
  const { summary, photos, version } = draft.value
  const options = (['before', 'after'] as const).flatMap((side) =>
    story[side]
      .filter(({ mediaType }) => mediaType.startsWith('image/'))
      .map(({ fileId }, n) => ({ value: fileId, label: `${t(`reports.side.${side}`)} ${t('reports.photos.one', { n: n + 1 })}` })),
  )
  const labels = {
    isPublic: t('reports.public.is'),
    summary: t('reports.public.summary'),
    photos: {
      label: t('reports.public.photos'),
      format: (ids: string[]) => options.flatMap(({ value, label }) => (ids.includes(value) ? [label] : [])).join('\n'),
    },
  }
  const publish = (body: { summary: string; photoIds: string[] }) =>
    void publishing.run({ params, body: { ...body, version } }).then(
      () => {
        draft.clear()
        return toast(t('reports.public.saved'))
      },
      () => {},
    )
  return (
    <details>
      <summary>{t(isPublic ? 'reports.public.is' : 'reports.public.not')}</summary>
      <div className="member-form">
        <Field label={t('reports.public.summary')} wide>
          <Input.TextArea value={summary} maxLength={200} onChange={({ target }) => draft.change({ summary: target.value })} />
        </Field>
        {options.length > 0 && (
          <Field label={t('reports.public.photos')} wide>
            <Checkbox.Group options={options} value={photos} onChange={(chosen) => draft.change({ photos: chosen })} />
          </Field>
        )}
        <EditConflict edit={draft} labels={labels} problem={publishing.problem}>
          <FormError problem={publishing.problem} />
        </EditConflict>
        <div className="buttons">
          <Button loading={publishing.busy} onClick={() => publish({ summary, photoIds: photos })}>
            {t('reports.public.show')}
          </Button>
          {isPublic && <Button onClick={() => publish({ summary: '', photoIds: [] })}>{t('reports.public.hide')}</Button>}
        </div>
      </div>
    </details>
  )
}
