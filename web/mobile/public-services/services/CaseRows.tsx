/** Lists cases with their title, status, deadline and direct links to available steps. */
import { Link } from 'wouter'
import type { listMyCases } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { formatDate, formatDeadline } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { findDateValue } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import './translations.ts'

export type CaseRow = ReturnsOf<typeof listMyCases>['items'][number]

interface CaseRowsProps {
  rows: readonly CaseRow[]
  /** The ID of the organisation that the user acts for. Omitted for the user's own cases. */
  of?: string
}

/** Returns true for free text, and false for dates and enum values. */
export const isFreeText = (answer: unknown): answer is string => typeof answer === 'string' && !/^[\dA-Z_-]*$/.test(answer)

export function CaseRows({ rows, of }: CaseRowsProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const casePath = (id: string, step?: string) => {
    const search = new URLSearchParams({ ...(of === undefined ? {} : { of }), ...(step === undefined ? {} : { step }) }).toString()
    return `/cases/${id}${search === '' ? '' : `?${search}`}`
  }
  return (
    <ul className="rows card">
      {rows.map(({ id, words, said, name, stateWords, openedOn, due, time, agreed, late, steps }) => (
        <li key={id}>
          <Link href={casePath(id)}>
            <span>
              {Object.values(said).find(isFreeText) ?? localize(words)}
              <small>
                {[
                  Object.values(said).some(isFreeText) ? localize(words) : '',
                  name,
                  localize(stateWords),
                  due === null || agreed
                    ? formatDate(due ?? findDateValue(said) ?? openedOn, language)
                    : t('mobile.services.by', { day: formatDeadline(due, time, language) }),
                ]
                  .filter((part) => part !== '')
                  .join(' · ')}
                {late && <b className="late"> {t('mobile.services.late')}</b>}
              </small>
            </span>
            <Icon name="forward" />
          </Link>
          {steps.length > 0 && (
            <div style={{ flexWrap: 'wrap' }}>
              {steps.map(({ step, words: label }) => (
                <Link key={step} href={casePath(id, step)} className="button outline small">
                  {localize(label)}
                </Link>
              ))}
            </div>
          )}
        </li>
      ))}
    </ul>
  )
}
