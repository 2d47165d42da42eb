/** The branch's year plan: held, planned and missing gatherings by month, with a link to automatic scheduling. */
import { useMemo, useState } from 'react'
import { Link } from 'wouter'
import { segmentKinds } from '#contract/party-life/meetings'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import {
  arrangeQuarter,
  dayOfRow,
  type GatheringRow,
  judgeRow,
  monthIn,
  monthsOf,
  useYear,
  type YearOf,
} from '../../../shared/party-life/plans/basis.ts'
import { may, pathOf } from '../meetings/meeting/gathering.ts'
import { StateWord } from '../meetings/meeting/StateWord.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { showShortDay, showWeekday, thisYear } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { SeriesLine } from './SeriesLine.tsx'
import './year.css'

export function Year() {
  const t = useT()
  const { post } = useSession()
  const [year, setYear] = useState(thisYear())
  const asked = useYear(post?.organisationId ?? '', year)
  const turn = (by: number) => setYear(String(Number(year) + by))
  if (!may(post, 'read:plan')) {
    return (
      <Page title={t('mobile.year.title')} back="/meetings">
        <Empty text={t('mobile.year.notYours')} />
      </Page>
    )
  }
  return (
    <Page title={t('mobile.year.title')} back="/meetings">
      <div className="month">
        <button type="button" className="plain" aria-label={t('mobile.year.before')} onClick={() => turn(-1)}>
          <Icon name="back" />
        </button>
        <h2 aria-live="polite">{t('mobile.year.of', { year })}</h2>
        <button type="button" className="plain" aria-label={t('mobile.year.after')} onClick={() => turn(1)}>
          <Icon name="forward" />
        </button>
      </div>
      <QueryBoundary asked={asked}>{(of) => <Months of={of} writes={may(post, 'write:plan')} />}</QueryBoundary>
    </Page>
  )
}

function Months({ of, writes }: { of: YearOf; writes: boolean }) {
  const t = useT()
  const isThisYear = of.year === of.today.slice(0, 4)
  const months = monthsOf(of)
  // For the current year, show the remaining months first and collapse the past ones.
  const ahead = months.filter((month) => !isThisYear || month >= of.today.slice(0, 7))
  const over = months.filter((month) => !ahead.includes(month))
  return (
    <>
      {writes && of.year >= of.today.slice(0, 4) && <Missing of={of} />}
      <section className="card">
        {of.basis.series.map((series) => (
          <SeriesLine key={series.id} series={series} />
        ))}
        {of.basis.series.length === 0 && <p className="quiet">{t('mobile.year.noSeries')}</p>}
        {writes && (
          <Link href="/year/series" className="year-link">
            {t('mobile.year.toSeries')}
            <Icon name="forward" />
          </Link>
        )}
      </section>
      {ahead.map((month) => (
        <Month key={month} of={of} month={month} />
      ))}
      {over.length > 0 && (
        <details className="year-over">
          <summary>{t('mobile.year.over')}</summary>
          {over.toReversed().map((month) => (
            <Month key={month} of={of} month={month} />
          ))}
        </details>
      )}
    </>
  )
}

/** Shows this quarter's unplanned duties, with links to automatic scheduling. */
function Missing({ of }: { of: YearOf }) {
  const t = useT()
  const { gatherings, additions, served } = useMemo(() => arrangeQuarter(of), [of])
  const isThisYear = of.year === of.today.slice(0, 4)
  return (
    <section className="card">
      {isThisYear && (
        <>
          <h3>{served === 0 ? t('mobile.year.nothingMissing') : t('mobile.year.missing', { count: served })}</h3>
          {served > 0 && (
            <p className="quiet">
              {gatherings.length === 0
                ? t('mobile.year.byAdditions', { count: additions.length })
                : t('mobile.year.byGatherings', { count: gatherings.length, days: new Set(gatherings.map(({ day }) => day)).size })}
            </p>
          )}
          {served > 0 && (
            <Link href="/year/arrange" className="button wide">
              {t('mobile.year.arrange')}
            </Link>
          )}
        </>
      )}
      <Link href={`/year/arrange?year=${of.year}`} className={isThisYear ? 'year-link' : 'button wide'}>
        {t('mobile.year.arrangeYear', { year: of.year })}
        {isThisYear && <Icon name="forward" />}
      </Link>
    </section>
  )
}

function Month({ of, month }: { of: YearOf; month: string }) {
  const t = useT()
  const localize = useLocalize()
  const { rows, missing, kits, holidays } = monthIn(of, month)
  return (
    <section className="card" aria-label={t(`shared.period.m${month.slice(5) as '01'}`)}>
      <div className="apart">
        <h3>{t(`shared.period.m${month.slice(5) as '01'}`)}</h3>
        {holidays.length > 0 && <span className="quiet">{holidays.map(localize).join(' · ')}</span>}
      </div>
      {rows.length === 0 && missing.length === 0 && <p className="quiet">{t('mobile.year.empty')}</p>}
      {rows.map((row) => (
        <Line key={row.id} of={of} row={row} />
      ))}
      {missing.map((duty) => (
        <p key={`${duty.ruleId}${duty.period}`} className="wait year-missing">
          {t('mobile.year.lacks', { name: t(segmentKinds.words[duty.kind ?? 'THEME_DAY']) })}
        </p>
      ))}
      {kits.map((kit) => (
        <Link key={kit.id} href={`/year/kits/${kit.id}?month=${kit.month}`} className="year-link">
          <span>
            {t('mobile.year.kit', { title: kit.title })}
            <small className="quiet">{kit.organisationName}</small>
          </span>
          <Icon name="forward" />
        </Link>
      ))}
    </section>
  )
}

function Line({ of, row }: { of: YearOf; row: GatheringRow }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const day = dayOfRow(row)
  const { clashes, better } = judgeRow(of, row)
  return (
    <div className="year-line">
      <Link href={pathOf(row)}>
        <span className="year-day">
          <b>{Number(day.slice(8))}</b>
          <small>{showWeekday(day, language)}</small>
        </span>
        <span className="apart">
          {row.title}
          <StateWord id={row.id} state={row.state} />
        </span>
      </Link>
      {clashes[0] !== undefined && (
        <p className="note late">
          {localize(clashes[0].sentence)}
          {better !== undefined && (
            <>
              {' '}
              <Link href={`${pathOf(row)}/edit`}>{t('mobile.year.better', { day: showShortDay(better, language) })}</Link>
            </>
          )}
        </p>
      )}
    </div>
  )
}
