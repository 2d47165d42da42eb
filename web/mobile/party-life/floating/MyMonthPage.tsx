/**
 * Monthly view (我的一个月): home and host gatherings by day, and the status of the month's duties. Within a day, gatherings in the
 * member's free time come first.
 */
import { useState } from 'react'
import { Link } from 'wouter'
import { attendanceStates, gatheringModes, segmentKinds } from '#contract/party-life/meetings'
import { getMyMonth } from '#contract/party-life/participations'
import { monthAfter } from '#rules'
import { dayOf, formatTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { formatMonth, formatShortDay, today } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { Credits } from './Credits.tsx'
import { fitsFreeTime, useFreeTimes } from './freeTimes.ts'
import { FreeTimesSheet } from './FreeTimesSheet.tsx'
import type { MonthItem } from './model.ts'

export function MyMonthPage() {
  const t = useT()
  const language = useLanguage()
  const [month, setMonth] = useState(today().slice(0, 7))
  const [isEditingFreeTimes, setEditingFreeTimes] = useState(false)
  const { free, setFree } = useFreeTimes()
  const request = useOperation(getMyMonth, { params: { month } })
  return (
    <Page title={t('mobile.floating.month.title')} back="/floating">
      <div className="month">
        <button type="button" className="plain" aria-label={t('mobile.meetings.earlier')} onClick={() => setMonth(monthAfter(month, -1))}>
          <Icon name="back" />
        </button>
        <h2 aria-live="polite">{formatMonth(month, language)}</h2>
        <button type="button" className="plain" aria-label={t('mobile.meetings.later')} onClick={() => setMonth(monthAfter(month, 1))}>
          <Icon name="forward" />
        </button>
      </div>
      <button type="button" className="button outline wide" aria-haspopup="dialog" onClick={() => setEditingFreeTimes(true)}>
        {t(free.length === 0 ? 'mobile.floating.free.set' : 'mobile.floating.free.change')}
      </button>
      {isEditingFreeTimes && <FreeTimesSheet free={free} onChange={setFree} onClose={() => setEditingFreeTimes(false)} />}
      <QueryBoundary request={request}>
        {({ items, credits }) => (
          <>
            {items.length === 0 && <Empty text={t('mobile.floating.month.empty')} />}
            {groupByDay(items).map(([day, ofDay]) => (
              <section key={day} aria-label={formatShortDay(day, language)}>
                <h2>{formatShortDay(day, language)}</h2>
                {ofDay
                  .map((item) => ({ item, fitting: fitsFreeTime(item, free) }))
                  .toSorted((one, other) => Number(other.fitting) - Number(one.fitting))
                  .map(({ item, fitting }) => (
                    <ItemCard key={item.gatheringId} item={item} fitting={fitting} all={items} />
                  ))}
              </section>
            ))}
            {credits.length > 0 && (
              <section aria-labelledby="credits">
                <h2 id="credits">{t('mobile.floating.month.credits')}</h2>
                <Credits credits={credits} />
              </section>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

/** Groups items by day, in chronological order. */
function groupByDay(items: readonly MonthItem[]): [day: string, items: MonthItem[]][] {
  const days = new Map<string, MonthItem[]>()
  for (const item of items.toSorted((one, other) => one.plannedStart.localeCompare(other.plannedStart))) {
    const day = dayOf(new Date(item.plannedStart))
    days.set(day, [...(days.get(day) ?? []), item])
  }
  return [...days]
}

interface ItemCardProps {
  item: MonthItem
  /** True if the gathering is in the member's free time. */
  fitting: boolean
  /** All items of the month, to look up an overlapping gathering. */
  all: readonly MonthItem[]
}

function ItemCard({ item, fitting, all }: ItemCardProps) {
  const t = useT()
  const language = useLanguage()
  const { me } = useSession()
  const [isRuleOpen, setRuleOpen] = useState(false)
  const { side, organisationId, organisationName, gatheringId, title, plannedStart, plannedEnd, overlap } = item
  const kinds = item.kinds.map((kind) => t(segmentKinds.words[kind])).join(' + ')
  // A host's gathering may be open to guests, but only members assigned to that host can open its page.
  const canOpen = side === 'HOME' || me.posts.some((post) => post.organisationId === organisationId)
  const other = overlap === null ? undefined : all.find((each) => each.gatheringId === overlap.gatheringId)
  const isPreferred = overlap !== null && overlap.rather === side
  return (
    <article className={fitting ? 'card ok-edge' : 'card'}>
      <p className="meeting-state">
        <span className="tag">{t(`mobile.floating.side.${side}`)}</span>
        {fitting && <span className="ok">{t('mobile.floating.free.fits')}</span>}
        {item.my !== null && <AttendanceLabel my={item.my} />}
      </p>
      <h3>
        {canOpen ? (
          <Link href={`/meetings/${organisationId}/${gatheringId}`} className="cover">
            {title}
          </Link>
        ) : (
          title
        )}
      </h3>
      <p>
        {formatTime(plannedStart, language)}
        {plannedEnd !== null && <>–{formatTime(plannedEnd, language)}</>}{' '}
        {item.place === '' || item.mode === 'ONLINE' ? t(gatheringModes.words[item.mode]) : item.place}
        {item.place !== '' && item.mode === 'HYBRID' && <>（{t(gatheringModes.words[item.mode])}）</>}
      </p>
      <p className="quiet">
        {organisationName}
        {!title.includes(kinds) && <>（{kinds}）</>}
      </p>
      {overlap !== null && (
        <div className="inset">
          <p className={isPreferred ? 'ok' : 'wait'}>
            {t(isPreferred ? 'mobile.floating.month.rather' : 'mobile.floating.month.ratherOther', {
              side: t(`mobile.floating.side.${overlap.rather}`),
              title: other?.title ?? '',
            })}
          </p>
          <button type="button" className="text" onClick={() => setRuleOpen(true)}>
            {t('mobile.duty.why')}
          </button>
          {isRuleOpen && <RuleSheet ruleId={overlap.ruleId} sentence={overlap.sentence} onClose={() => setRuleOpen(false)} />}
        </div>
      )}
    </article>
  )
}

const states = ['EXPECTED', 'PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT', 'EXCUSED_LONG_TERM'] as const

/** Shows the member's own attendance status. */
function AttendanceLabel({ my }: { my: string }) {
  const t = useT()
  const known = states.find((state) => state === my)
  if (known === undefined || known === 'EXPECTED') return null
  return <span className={known.startsWith('PRESENT') ? 'ok' : 'quiet'}>{t(attendanceStates.words[known])}</span>
}
