/** Whose turn it is to confirm a record, in words. */
import type { Whole } from '../../offline/predict.ts'
import { useLanguage, useLocalize, useT } from '../../i18n.ts'

/** A sentence for whoever may not confirm: who does, and why not they. People of the branch are known there by name. */
export function useConfirmers(): (gathering: Pick<Whole, 'confirmers' | 'givenBack' | 'organisationName' | 'recorderName'>) => string {
  const t = useT()
  const localize = useLocalize()
  const either = new Intl.ListFormat(useLanguage(), { type: 'disjunction' })
  return ({ confirmers, givenBack, organisationName, recorderName }) => {
    // Written here and not answered yet.
    if (recorderName === '') return t('shared.confirmers.soon')
    if (givenBack) return t('shared.confirmers.givenBack', { name: recorderName })
    if (confirmers.length === 0) return t('shared.confirmers.nobody')
    const names = confirmers.map(({ name, role, organisationName: place }) =>
      place === organisationName ? name : t('shared.confirmers.above', { name, place, role: localize(role) }),
    )
    return t('shared.confirmers.are', { names: either.format(names) })
  }
}
