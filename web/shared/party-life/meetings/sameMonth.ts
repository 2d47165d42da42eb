/** Lists a branch's existing gatherings in the planned month. `takes` tells whether the new plan can be combined with one. */
import { canAddKinds } from '#rules'
import { listGatherings, segmentKinds } from '#contract/party-life/meetings'
import { dayOf, formatMonthDay } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'

type Kind = (typeof segmentKinds)[number]

export interface SameMonthGathering {
  id: string
  organisationId: string
  /** For example: 12月20日已有主题党日，把党课加进去？ */
  text: string
  takes: boolean
}

/** @param day `YYYY-MM-DD`, or incomplete input */
export function useSameMonth(organisationId: string, day: string, kinds: readonly Kind[]): SameMonthGathering[] {
  const t = useT()
  const language = useLanguage()
  const [year = 0, month = 0] = day.split('-').map(Number)
  const until = year > 0 && month > 0 ? new Date(Date.UTC(year, month, 0)).toISOString().slice(0, 10) : ''
  const query = { reach: 'own' as const, from: `${until.slice(0, 7)}-01`, until, limit: 50 }
  const request = useOperation(listGatherings, { params: { organisationId }, query }, { enabled: until !== '' })
  const formatKinds = (of: readonly Kind[]) => of.map((kind) => t(segmentKinds.words[kind])).join(t('shared.confirmers.and'))
  return (request.data?.items ?? [])
    .filter((row) => row.organisationId === organisationId && row.state !== 'CANCELLED')
    .map((row) => {
      const existing = {
        day: row.heldOn ?? dayOf(new Date(row.plannedStart)),
        state: row.state,
        kinds: row.segments.map(({ kind }) => kind),
      }
      const takes = kinds.length > 0 && canAddKinds(existing, kinds, dayOf(new Date()))
      const values = { day: formatMonthDay(existing.day, language), names: formatKinds(existing.kinds), more: formatKinds(kinds) }
      return { id: row.id, organisationId, takes, text: t(takes ? 'shared.sameMonth.takes' : 'shared.sameMonth.has', values) }
    })
}
