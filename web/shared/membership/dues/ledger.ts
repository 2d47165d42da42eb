import type { z } from 'zod'
import type { DuesBook } from '#contract/membership/dues'
import { monthAfter } from '#rules'
import { translate } from '../../i18n.ts'
import { months } from './translations.ts'

export type Ledger = z.output<typeof DuesBook>
export type Payer = Ledger['people'][number]

export interface LedgerProps {
  book: Ledger
  organisationId: string
}

/** Returns 王伟, or 王伟（1962年生）if two members share the name. */
export const payerName = ({ name, apart }: Payer): string =>
  apart === null ? name : translate('dues.apart', { name, apart: translate(apart) })

/** Months to choose from, the latest first. */
export function monthOptions(first: string, last: string): [string, string][] {
  const options: [string, string][] = []
  for (let month = last; month >= first; month = monthAfter(month, -1)) options.push([month, months(month)])
  return options
}
