/** Lists cases with their title, status, deadline and direct links to available steps. */
import { Link } from 'wouter'
import type { listMyCases } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { showDay, showUntil } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { dayIn } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import './translations.ts'

export type CaseRow = ReturnsOf<typeof listMyCases>['items'][number]

interface CaseRowsProps {
  rows: readonly CaseRow[]
  /** The ID of the organisation that the user acts for. Omitted for the user's own cases. */
  of?: string
}

/** Returns true for free text, and false for dates and enum values. */
export const isSubject = (answer: unknown): answer is string => typeof answer === 'string' && !/^[\dA-Z_-]*$/.test(answer)

export function CaseRows({ rows, of }: CaseRowsProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const pageOf = (id: string, step?: string) => {
    const search = new URLSearchParams({ ...(of === undefined ? {} : { of }), ...(step === undefined ? {} : { step }) }).toString()
    return `/cases/${id}${search === '' ? '' : `?${search}`}`
  }
  return (
    <ul className="rows card">
      {rows.map(({ id, words, said, name, stateWords, openedOn, due, time, agreed, late, steps }) => (
        <li key={id}>
          <Link href={pageOf(id)}>
            <span>
              {Object.values(said).find(isSubject) ?? localize(words)}
              <small>
                {[
                  Object.values(said).some(isSubject) ? localize(words) : '',
                  name,
                  localize(stateWords),
                  due === null || agreed
                    ? showDay(due ?? dayIn(said) ?? openedOn, language)
                    : t('mobile.services.by', { day: showUntil(due, time, language) }),
                ]
                  .filter((part) => part !== '')
                  .join(' · ')}
                {late && <b className="late"> {t('mobile.services.late')}</b>}
              </small>
            </span>
            <Icon name="forward" />
          </Link>
          {steps.length > 0 && (
            <div>
              {steps.map(({ step, words: act }) => (
                <Link key={step} href={pageOf(id, step)} className="button outline small">
                  {localize(act)}
                </Link>
              ))}
            </div>
          )}
        </li>
      ))}
    </ul>
  )
}
