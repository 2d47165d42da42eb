/** Shows a superior committee's theme-day kit (reading, audio and task), with a button to plan a theme day from it. */
import { useEffect, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { putGathering, segmentKinds } from '#contract/party-life/meetings'
import { getKitFile } from '#contract/party-life/plans'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { saveToDownloads, useFileDownload } from '../../../shared/download.ts'
import { findHostApp } from '../../../shared/inAppBrowser.ts'
import {
  arrangeYear,
  dayOfRow,
  fixedDays,
  type Kit,
  plannedTimesOf,
  useYear,
  type YearPlanData,
} from '../../../shared/party-life/plans/basis.ts'
import { postHasPermission, gatheringHref } from '../meetings/meeting/gathering.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { addDays, lastDayOfMonth, today } from '../../ui/days.ts'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import './year.css'

export function KitPage({ kitId }: { kitId: string }) {
  const t = useT()
  const { post } = useSession()
  const month = new URLSearchParams(useSearch()).get('month') ?? today()
  const request = useYear(post?.organisationId ?? '', month.slice(0, 4))
  const kit = request.data?.basis.kits.find(({ id }) => id === kitId)
  if (request.data !== undefined && kit !== undefined) return <KitDetail of={request.data} kit={kit} />
  return (
    <Page title={t('mobile.kit.title')} back="/year">
      <QueryBoundary request={request}>{() => <Empty text={t('mobile.kit.gone')} />}</QueryBoundary>
    </Page>
  )
}

/**
 * Suggests a date: the one from automatic scheduling, else the branch's fixed day, else three days from now if that is in the kit's month,
 * else that month's last day.
 */
function suggestDay(yearData: YearPlanData, kit: Kit): string {
  const arranged = arrangeYear(yearData).gatherings.find(({ day, kinds }) => day.startsWith(kit.month) && kinds.includes('THEME_DAY'))
  const fixed = fixedDays(yearData).find((day) => day.startsWith(kit.month) && day >= yearData.today)
  const soon = addDays(yearData.today, 3)
  return arranged?.day ?? fixed ?? (soon.startsWith(kit.month) ? soon : lastDayOfMonth(kit.month))
}

function KitDetail({ of, kit }: { of: YearPlanData; kit: Kit }) {
  const t = useT()
  const { post } = useSession()
  const [, navigate] = useLocation()
  const series = of.basis.series.find(({ kinds }) => kinds.includes('THEME_DAY'))
  const answers = useFormValues(() => ({ day: suggestDay(of, kit), start: series?.start ?? '19:30' }))
  const [ids] = useState(() => ({ gatheringId: newId(), segmentId: newId() }))
  const planning = useAction(putGathering)
  const planned = of.rows.find(
    (row) => dayOfRow(row).startsWith(kit.month) && row.state !== 'CANCELLED' && row.segments.some(({ kind }) => kind === 'THEME_DAY'),
  )
  const over = `${kit.month}-31` < of.today
  const params = { organisationId: of.organisationId, gatheringId: ids.gatheringId }

  async function plan(): Promise<void> {
    const title = t('mobile.arrange.withKit', { title: t(segmentKinds.words.THEME_DAY), kit: kit.title })
    const moments = plannedTimesOf({ ...answers.value, minutes: series?.minutes ?? 90 })
    const body = {
      title,
      segments: [{ id: ids.segmentId, kind: 'THEME_DAY' as const }],
      mode: series?.mode ?? ('ONSITE' as const),
      place: series?.place ?? '',
      agenda: kit.agenda,
      ...moments,
      version: undefined,
    }
    await planning.run({ params, body })
    navigate(gatheringHref({ organisationId: of.organisationId, id: ids.gatheringId }), { replace: true })
  }

  return (
    <Page
      title={kit.title}
      back="/year"
      foot={
        postHasPermission(post, 'write:plan') && !over ? (
          <>
            <ErrorMessage problem={planning.problem} />
            <button type="button" className="button wide" disabled={planning.busy} onClick={() => void plan().catch(() => {})}>
              {t('mobile.kit.plan')}
            </button>
          </>
        ) : undefined
      }
    >
      <p className="quiet">{t('mobile.kit.from', { organisation: kit.organisationName, month: kit.month })}</p>
      {planned !== undefined && (
        <Link href={gatheringHref(planned)} className="year-link card">
          {t('mobile.kit.planned', { title: planned.title })}
        </Link>
      )}
      {postHasPermission(post, 'write:plan') && !over && (
        <section className="card proposal-times">
          <Fields
            {...answers}
            fields={{ day: { type: 'day', label: t('shared.plan.day') }, start: { type: 'time', label: t('shared.plan.from') } }}
          />
        </section>
      )}
      {kit.agenda.length > 0 && (
        <section className="card proposal">
          <h2>{t('mobile.meeting.agenda')}</h2>
          <ol className="points">
            {kit.agenda.map((item) => (
              <li key={item.id}>{item.title}</li>
            ))}
          </ol>
        </section>
      )}
      {kit.task !== '' && (
        <section className="card">
          <h2>{t('mobile.kit.task')}</h2>
          <p className="prose">{kit.task}</p>
        </section>
      )}
      {kit.reading !== '' && (
        <section className="card">
          <h2>{t('mobile.kit.reading')}</h2>
          <p className="prose">{kit.reading}</p>
          <ReadAloud text={kit.reading} />
        </section>
      )}
      {kit.files.map((file) => (
        <KitFile key={file.fileId} of={of} kit={kit} file={file} />
      ))}
    </Page>
  )
}

function KitFile({ of, kit, file }: { of: YearPlanData; kit: Kit; file: Kit['files'][number] }) {
  const t = useT()
  const [url, setUrl] = useState<string>()
  const { take, problem } = useFileDownload(
    (kitFileId: string) => callForFile(getKitFile, { params: { organisationId: of.organisationId, kitId: kit.id, kitFileId } }),
    (content) =>
      findHostApp() === undefined || file.mediaType.startsWith('audio/')
        ? setUrl(URL.createObjectURL(content))
        : saveToDownloads(new File([content], file.name)),
  )
  useEffect(() => () => (url === undefined ? undefined : URL.revokeObjectURL(url)), [url])

  return (
    <section className="card">
      <p>
        {file.name} <span className="quiet">{t('mobile.kit.size', { kilobytes: Math.max(1, Math.round(file.bytes / 1000)) })}</span>
      </p>
      {problem && (
        <p className="note late" role="alert">
          {t('shared.notReached')}
        </p>
      )}
      {url === undefined ? (
        <button type="button" className="button outline wide" onClick={() => take(file.fileId)}>
          {t(file.mediaType.startsWith('audio/') ? 'mobile.kit.listen' : 'mobile.kit.open')}
        </button>
      ) : file.mediaType.startsWith('audio/') ? (
        // oxlint-disable-next-line jsx-a11y/media-has-caption -- the reading beside it is the text
        <audio controls autoPlay src={url} />
      ) : (
        <a className="button outline wide" href={url} target="_blank" rel="noreferrer" download={file.name}>
          {t('mobile.kit.open')}
        </a>
      )}
    </section>
  )
}
