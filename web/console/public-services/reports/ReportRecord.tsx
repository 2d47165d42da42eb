/** Detail pane of a report for its handler: photos, available steps, similar reports and the timeline. */
import { Button, Checkbox, Input } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { getCaseFile } from '#contract/core/caseDocuments'
import { numberInParts, takeStep } from '#contract/core/cases'
import { getReport, publishReport } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { sources } from '#contract/public-services/reports'
import { forPublic, type Unit, units } from '#procedures/reports'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { callForFile } from '../../../shared/client.ts'
import { showDay } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useAction, useOperation } from '../../../shared/query.ts'
import { marksOf, nameOf } from '../../../shared/public-services/reports/marks.ts'
import { BeforeAfter, LastSaid, Line } from '../../../shared/public-services/reports/Story.tsx'
import '../../../shared/public-services/reports/translations.ts'
import { Steps } from '../../core/cases/Steps.tsx'
import { Unsealing } from '../../core/cases/Unsealing.tsx'
import { Field, FormError } from '../../ui/field/Field.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useUndo } from '../../ui/undo.tsx'
import { Facts } from '../../ui/list/Facts.tsx'

interface PartProps {
  params: { organisationId: string; caseId: string }
  report: ReturnsOf<typeof getReport>
}

export function ReportRecord(params: PartProps['params']) {
  return <QueryBoundary asked={useOperation(getReport, { params })}>{(report) => <Shown params={params} report={report} />}</QueryBoundary>
}

function Shown({ params, report }: PartProps) {
  const t = useT()
  const { row, story, whole, opens, closes, grid, centre } = report
  const guide = useGuide(whole)
  const mayWhistle = usePermission()('read:organisation') && ['ASSIGNED', 'POSTPONED'].includes(row.state)
  const fetch = (fileId: string) => callForFile(getCaseFile, { params: { ...params, fileId } })
  const whistle = new URLSearchParams({
    kind: 'whistle',
    new: 'yes',
    'say.report': row.number,
    'say.what': `${row.areaName} ${nameOf(row.category)}`,
  })
  return (
    <div className="stack">
      <p>
        <b>{nameOf(row.category)}</b> · {t(row.stateWords)}
      </p>
      {story.now !== null && <p className={story.late ? 'late' : 'quiet'}>{t(story.now)}</p>}
      {story.what !== '' && <p className="prose">{story.what}</p>}
      <BeforeAfter story={story} fetch={fetch} />
      <LastSaid story={story} />
      <Facts
        facts={[
          [t('reports.place'), `${row.areaName} ${story.address}`],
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
          row.proposed !== null && [t('reports.book.title'), t('reports.proposed', { unit: t(units[row.proposed as Unit]) })],
        ]}
      />
      {row.mentions && row.state === 'NEW' && <p className="inset">{t('reports.mentionsHow')}</p>}
      {guide !== undefined && (
        <Steps
          organisationId={params.organisationId}
          whole={whole}
          guide={guide}
          known={{ category: row.category, ownership: row.ownership }}
        />
      )}
      {mayWhistle && <Link href={`/governing?${whistle.toString()}`}>{t('reports.whistle')}</Link>}
      {centre !== null && centre.alike.length > 0 && <Alike params={params} report={report} />}
      {row.spot !== null && (
        <MapView label={t('reports.place')} area={row.areaCode} picked={row.spot} marks={marksOf(centre?.alike ?? [])} />
      )}
      <h3>{t('console.cases.happened')}</h3>
      <Line story={story} fetch={fetch} />
      {centre !== null && whole.personal !== 'erased' && (
        <>
          <Publishing params={params} report={report} />
          <Unsealing {...params} />
        </>
      )}
      <p className="quiet">{numberInParts(row.number)}</p>
    </div>
  )
}

function Alike({ params, report: { row, centre } }: PartProps) {
  const t = useT()
  const language = useLanguage()
  const joining = useAction(takeStep)
  const [sure, setSure] = useState<string>()
  const join = (original: string) =>
    joining.run({ params: { ...params, entryId: newId() }, body: { step: 'duplicate', answers: { original }, seen: row.entries } })
  return (
    <>
      <h3>{t('reports.alike')}</h3>
      {centre?.alike.map(({ id, number, words, address, madeAt, stateWords, isOpen }) => (
        <div key={id} className="inset">
          <Link href={`/reports?view=all&report=${id}`}>{words || numberInParts(number)}</Link>
          <div className="apart">
            <small>{[address, showDay(madeAt, language), t(stateWords)].filter(Boolean).join(' · ')}</small>
            {isOpen && row.state === 'NEW' && (
              <Button size="small" loading={joining.busy} onClick={() => (sure === id ? void join(number).catch(() => {}) : setSure(id))}>
                {t(sure === id ? 'reports.mergeSure' : 'reports.merge')}
              </Button>
            )}
          </div>
        </div>
      ))}
      <FormError problem={joining.problem} />
    </>
  )
}

function Publishing({ params, report: { row, story, centre } }: PartProps) {
  const t = useT()
  const tell = useUndo()
  const publishing = useAction(publishReport)
  const { summary: shown = '', photoIds: published = [] } = centre ?? {}
  const [summary, setSummary] = useState(shown || forPublic(row.words))
  const [photos, setPhotos] = useState(published)
  const options = (['before', 'after'] as const).flatMap((side) =>
    story[side]
      .filter(({ mediaType }) => mediaType.startsWith('image/'))
      .map(({ fileId }, n) => ({ value: fileId, label: `${t(`reports.side.${side}`)} ${t('reports.photos.one', { n: n + 1 })}` })),
  )
  const isPublic = shown !== '' || published.length > 0
  const publish = (body: { summary: string; photoIds: string[] }) =>
    void publishing.run({ params, body }).then(
      () => tell(t('reports.public.saved')),
      () => {},
    )
  return (
    <details>
      <summary>{t(isPublic ? 'reports.public.is' : 'reports.public.not')}</summary>
      <div className="member-form">
        <Field label={t('reports.public.summary')} wide>
          <Input.TextArea value={summary} maxLength={200} onChange={({ target }) => setSummary(target.value)} />
        </Field>
        {options.length > 0 && (
          <Field label={t('reports.public.photos')} wide>
            <Checkbox.Group options={options} value={photos} onChange={setPhotos} />
          </Field>
        )}
        <FormError problem={publishing.problem} />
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
