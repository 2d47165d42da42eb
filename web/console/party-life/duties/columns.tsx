import { Link } from 'wouter'
import type { z } from 'zod'
import { type Duty as Shape, dutyStates } from '#contract/party-life/duties'
import { formatDateTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { periodNameWithYear } from '../../../shared/period.ts'
import { dutyName } from '../../../shared/party-life/duties/ruleName.ts'
import { useToday } from '../../ui/field/today.ts'
import { pathTo } from '../../ui/urls.ts'
import type { Column, ListColumn } from '../../ui/list/DataTable.tsx'
import { dutyTones } from './dutyTones.ts'
import { type OrganisationToHelp, SecretaryPhone } from './SecretaryPhone.tsx'
import './duties.css'

export type Duty = z.output<typeof Shape>

export const keyOf = ({ organisationId, ruleId, period }: Duty): string => `${organisationId}~${ruleId}~${period}`

const hasCount = ({ period, required }: Duty): boolean => period !== '-' && required !== 0

/** 已开展 2 次（要求 1 次）. A duty without a period or a required number has no count. */
export const formatProgress = (duty: Duty, t: ReturnType<typeof useT>): string =>
  hasCount(duty) ? t('console.duties.progress', { done: duty.done, required: duty.required }) : '—'

/** Returns a function that says who sent a reminder and when. */
export function useReminderText(): (reminder: Duty['reminder']) => string {
  const t = useT()
  const language = useLanguage()
  return (reminder) =>
    reminder
      ? t('console.duties.remindedBy', {
          name: reminder.name,
          organisationName: placeName(reminder.organisationName, 'short'),
          time: formatDateTime(reminder.at, language),
        })
      : '—'
}

const periodColumn = (t: ReturnType<typeof useT>): ListColumn<Pick<Duty, 'period'>> => ({
  key: 'period',
  title: t('console.duties.period'),
  cell: ({ period }) => (period === '-' ? t('console.duties.standing') : periodNameWithYear(period, t)),
})

const stateColumn = (t: ReturnType<typeof useT>): ListColumn<Pick<Duty, 'state' | 'stateName'>> => ({
  key: 'state',
  title: t('console.duties.state'),
  cell: ({ state, stateName }) => t(stateName ?? dutyStates.words[state]),
  tone: ({ state }) => dutyTones[state],
})

export function useDutyColumns(showsOrganisation: boolean): ListColumn<Duty>[] {
  const t = useT()
  const localize = useLocalize()
  const formatReminder = useReminderText()
  const columns: (ListColumn<Duty> | false)[] = [
    showsOrganisation && {
      key: 'organisation',
      title: t('console.duties.organisation'),
      isBold: true,
      cell: (row) => placeName(row.organisationName),
    },
    { key: 'rule', title: t('console.duties.rule'), cell: (row) => dutyName(row, t) },
    periodColumn(t),
    stateColumn(t),
    // In a list of several branches a count would invite comparison, so it appears only in the detail pane.
    !showsOrganisation && {
      key: 'done',
      title: t('console.duties.done'),
      cell: (row) => formatProgress(row, t),
      exportAs: {
        [t('lists.doneCount')]: (row) => (hasCount(row) ? row.done : null),
        [t('lists.requiredCount')]: (row) => (hasCount(row) ? row.required : null),
      },
    },
    { key: 'reminder', title: t('console.duties.reminder'), cell: (row) => formatReminder(row.reminder) },
    {
      key: 'why',
      title: t('console.duties.sentence'),
      cell: (row) => <span className="quiet duty-reason">{localize(row.why)}</span>,
      value: (row) => localize(row.why),
      hideWhenNarrow: true,
    },
  ]
  return columns.filter((column) => column !== false)
}

export type HelpRow = OrganisationToHelp['items'][number] & {
  organisation: OrganisationToHelp
  /** True for an organisation's first row, the only one that shows its name. */
  first: boolean
}

/** Returns columns for the missing duty and the suggested help. There are deliberately no counts and no sorting. */
export function useHelpColumns(): Column<HelpRow>[] {
  const t = useT()
  const localize = useLocalize()
  const today = useToday()
  const columns: Column<HelpRow>[] = [
    {
      key: 'organisation',
      title: t('console.duties.organisation'),
      cell: ({ organisation, first }) =>
        first && (
          <>
            <Link href={`${pathTo(organisation.organisationId, 'duties')}?until=${today}&state=UNMET`}>
              {placeName(organisation.organisationName)}
            </Link>
            {organisation.trail !== '' && (
              <>
                <br />
                <small>{placeName(organisation.trail, 'short')}</small>
              </>
            )}
          </>
        ),
    },
    {
      key: 'rule',
      title: t('console.duties.rule'),
      cell: (row) => dutyName(row, t),
    },
    periodColumn(t),
    stateColumn(t),
    { key: 'help', title: t('console.duties.help'), cell: ({ help }) => <span className="duty-reason">{localize(help)}</span> },
    {
      key: 'ring',
      title: t('console.duties.ring'),
      cell: ({ organisation: { secretary }, first }) => first && secretary && <SecretaryPhone secretary={secretary} />,
    },
    {
      key: 'together',
      title: t('console.duties.together'),
      cell: ({ organisation: { organisationId }, first }) =>
        first && <Link href={pathTo(organisationId, 'year')}>{t('console.duties.toYear')}</Link>,
    },
  ]
  return columns
}
