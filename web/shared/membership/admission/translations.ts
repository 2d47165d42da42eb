/** Words and styles of 发展党员 come with its pages, not with the first visit. */
import type { ComponentType, ReactNode } from 'react'
import type { getAdmission, listAdmissions } from '#contract/membership/admission'
import type { ReturnsOf } from '#contract/operation'
import type { CompiledCondition, Field } from '#procedures'
import type { FormProps } from '../../core/cases/formProps.ts'
import { formatDate, today } from '../../dates.ts'
import { addTranslations, currentLanguage, translate, type TranslationKey } from '../../i18n.ts'
import en from './i18n/admission.en.json'
import zh from './i18n/admission.zh.json'
import './admission.css'

addTranslations({ admission: zh }, { admission: en })

export type Admission = ReturnsOf<typeof getAdmission>
export type Board = ReturnsOf<typeof listAdmissions>
export type Row = Board['items'][number]

/** What phone and console each do in their own way. */
export interface Face {
  Form: ComponentType<FormProps>
  Link: ComponentType<{ href: string; children: ReactNode }>
}

/** A text of the page where a form expects both languages. */
export const shown = (text: string) => ({ zh: text, en: text })

/** A question that is no step of the procedure. */
export const question = (
  key: TranslationKey,
  type: Field['type'],
  more: Partial<Field<CompiledCondition>> = {},
): Field<CompiledCondition> => ({
  words: shown(translate(key)),
  type,
  ...more,
})

export const dayShown = (day: string): string => formatDate(day, currentLanguage())

export const stepInWords = ({ number, words }: Pick<NonNullable<Row['next']>, 'number' | 'words'>): string =>
  translate('admission.step', { number, words: translate(words) })

/** Namesakes are told apart as on the agenda of a meeting. */
export const nameAmong = (row: Row, all: readonly Row[]): string =>
  all.some(({ name, memberId }) => name === row.name && memberId !== row.memberId) ? translate('admission.tagged', row) : row.name

/** The days that matter now: from when, while that is still ahead, and until when. */
export const daysOf = ({ next }: Row): string =>
  [
    next?.earliest && (next.earliest.day > today() || next.ahead !== null)
      ? translate('admission.from', { day: dayShown(next.earliest.day) })
      : '',
    next?.latest ? translate('admission.until', { day: dayShown(next.latest.day) }) : '',
    next?.ahead ? translate(next.ahead) : '',
  ]
    .filter(Boolean)
    .join(' · ')

export function lacking({ missing }: Row): string {
  const [first, ...others] = missing.map((paper) => translate(paper))
  if (first === undefined) return ''
  return others.length === 0
    ? translate('admission.lacks', { papers: first })
    : translate('admission.lacksMany', { paper: first, count: missing.length })
}

declare global {
  interface TranslationKeys extends KeysOf<{ admission: typeof zh }> {}
}
