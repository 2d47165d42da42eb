import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { segmentKinds } from '#contract/party-life/meetingLabels'
import { useT } from '../../shared/i18n.ts'
import { type Duty, suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import { gatheringHref, type GatheringRow } from '../party-life/meetings/meeting/gathering.ts'
import { today } from '../ui/days.ts'
import { Icon } from '../ui/Icon.tsx'
import { Section } from '../ui/Section.tsx'
import { useAgenda } from './useAgenda.ts'

const kinds = ['GENERAL_MEETING', 'COMMITTEE_MEETING', 'GROUP_MEETING', 'PARTY_LECTURE', 'THEME_DAY'] as const
const icons = { done: 'check', planned: 'clock', held: 'clock', open: 'plus' } as const

function getProgress(duty: Duty, gatherings: readonly GatheringRow[]): { state: keyof typeof icons; href: string } {
  if (duty.state === 'MET' || duty.state === 'MET_LATE_ENTRY') {
    const id = duty.gatheringIds.at(-1)
    return { state: 'done', href: id === undefined ? '/meetings' : gatheringHref({ organisationId: duty.organisationId, id }) }
  }
  const suggestion = suggestDutyAction(duty, gatherings, today())
  return suggestion?.how === 'CONFIRM' || suggestion?.how === 'UNDER_WAY'
    ? { state: suggestion.how === 'CONFIRM' ? 'held' : 'planned', href: gatheringHref(suggestion.gathering.row) }
    : { state: 'open', href: `/meetings/plan?kind=${duty.kind}` }
}

/** A secretary's lead card: the state of each required kind of gathering in its current month, quarter or year. */
export function BranchProgress(): ReactNode {
  const t = useT()
  const { duties, gatherings } = useAgenda()
  const current = duties.filter(
    ({ periodStart, periodEnd, state }) =>
      periodStart <= today() && today() <= periodEnd && state !== 'NOT_APPLICABLE' && state !== 'EXEMPT',
  )
  const cells = kinds.flatMap((kind) => {
    const ofKind = current.filter((duty) => duty.kind === kind).map((duty) => ({ kind, ...getProgress(duty, gatherings) }))
    return ofKind.find(({ state }) => state !== 'done') ?? ofKind.slice(0, 1)
  })
  if (cells.length === 0) return null
  return (
    <Section title={t('homePage.period')} more="/meetings">
      <ul className="branch-progress">
        {cells.map(({ kind, state, href }) => (
          <li key={kind}>
            <Link href={href} data-progress={state}>
              {t(kind === 'GENERAL_MEETING' ? 'homePage.generalMeeting' : segmentKinds.words[kind])}
              <b>
                <Icon name={icons[state]} />
                {t(`homePage.progress.${state}`)}
              </b>
            </Link>
          </li>
        ))}
      </ul>
    </Section>
  )
}
