import type { ReturnsOf } from '#contract/operation'
import type { listPartnerships } from '#contract/public-services/partnerships'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import type { Tone } from '../../ui/list/StatusBadge.tsx'

export type Row = ReturnsOf<typeof listPartnerships>['items'][number]
export type CaseList = 'needs' | 'projects' | 'agreements'

const tones: Record<Row['stage'], Tone> = { REVIEW: 'wait', OPEN: 'accent', ACTIVE: 'wait', DONE: 'ok', STOPPED: 'calm' }

/** Returns the columns of one list of 共建共驻. */
export function usePartnershipColumns(list: CaseList): ListColumn<Row>[] {
  const t = useT()
  const language = useLanguage()
  const text = (
    key: 'source' | 'category' | 'community' | 'unit' | 'partner' | 'contact' | 'result' | 'spent',
    read: (row: Row) => string | null,
  ): ListColumn<Row> => ({
    key,
    title: t(`partnerships.${key}`),
    cell: (row) => read(row) || '—',
    hideWhenNarrow: key !== 'partner',
  })
  const day = (key: 'openedOn' | 'due' | 'until', read: (row: Row) => string | null): ListColumn<Row> => ({
    key,
    title: t(`partnerships.${key}`),
    cell(row) {
      const value = read(row)
      return value === null ? '—' : formatDate(value, language)
    },
    exportAs: { [t(`partnerships.${key}`)]: read },
    hideWhenNarrow: true,
  })
  const title: ListColumn<Row> = { key: 'title', title: t(`partnerships.titles.${list}`), cell: (row) => row.title, namesRow: true }
  const state: ListColumn<Row> = {
    key: 'state',
    title: t('partnerships.state'),
    cell: ({ stateWords, late }) => (late ? t('partnerships.late', { state: t(stateWords) }) : t(stateWords)),
    tone: ({ stage, late }) => (late ? 'late' : tones[stage]),
  }
  const community = text('community', (row) => placeName(row.communityName))
  return {
    needs: [
      title,
      text('source', ({ procedure }) => t(`partnerships.sources.${procedure === 'wish' ? 'wish' : 'project'}`)),
      text('category', ({ category }) => category && t(category)),
      community,
      day('openedOn', (row) => row.openedOn),
      state,
    ],
    projects: [
      title,
      community,
      text('unit', (row) => placeName(row.unitName ?? '')),
      day('due', (row) => (row.stage === 'ACTIVE' ? row.due : null)),
      text('result', (row) => row.result),
      { ...text('spent', ({ spent }) => (spent === null ? null : (spent / 100).toFixed(2))), number: true },
      state,
    ],
    agreements: [
      text('partner', (row) => placeName(row.unitName ?? '')),
      community,
      title,
      text('contact', (row) => row.contact),
      day('until', (row) => row.until),
      state,
    ],
  }[list]
}
